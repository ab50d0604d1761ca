/// The configuration in force: the server's files, joined with the documents of teams.
@NullMarked
package tocsin.server.member.configuration;

import org.jspecify.annotations.NullMarked;
