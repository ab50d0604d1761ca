/// The WeChat Work integration.
@NullMarked
package tocsin.wechat;

import org.jspecify.annotations.NullMarked;
