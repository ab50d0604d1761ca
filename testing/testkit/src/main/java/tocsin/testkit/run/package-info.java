/// Runs Maven for `tools/test`, and prints what its tests did. The script starts this package from
/// its sources before anything is built, so it may use only the JDK.
package tocsin.testkit.run;
