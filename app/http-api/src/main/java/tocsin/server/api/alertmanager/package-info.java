/// Alertmanager's HTTP API, version 2, to the letter: JSON in, questions to the pipeline, JSON out.
/// Declares the port `tocsin.server.member.services.AlertService`, which `server` joins to the
/// pipeline.
@NullMarked
package tocsin.server.api.alertmanager;

import org.jspecify.annotations.NullMarked;
