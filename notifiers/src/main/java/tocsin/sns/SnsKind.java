package tocsin.sns;

import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tocsin.http.HttpSender;
import tocsin.integration.Defaults;
import tocsin.integration.IntegrationKind;
import tocsin.integration.Settings;
import tocsin.notify.Notifier;
import tocsin.sns.Sns.MessageTemplates;
import tocsin.yaml.Fields;

/// `sns_configs`.
public final class SnsKind implements IntegrationKind {
  @Override
  public String name() {
    return "sns";
  }

  @Override
  public boolean sendsResolved() {
    return true;
  }

  @Override
  public Notifier read(Fields fields, Defaults defaults) {
    var settings = new Settings(fields, defaults);
    HttpSender sender =
        defaults.sender(
            new AwsEnvironment(defaults.network().rules().environment())
                .withCaBundle(settings.http()));
    var texts =
        new MessageTemplates(
            settings.text("api_url"),
            settings.text("topic_arn"),
            settings.text("phone_number"),
            settings.text("target_arn"),
            settings.field("subject", "sns.default.subject"),
            settings.field("message", "sns.default.message"),
            fields.textMap("attributes"));
    long targets =
        Stream.of(texts.topicArn(), texts.phoneNumber(), texts.targetArn())
            .filter(text -> !text.isEmpty())
            .count();
    if (targets == 0 || targets == 2) {
      settings.missing(
          "must provide either a Target ARN, Topic ARN, or Phone Number for SNS config");
    }
    settings.flag("use_aws_http_client");
    fields.ignored("use_aws_http_client", "requests always use http_config");
    SigV4Settings sigv4 =
        fields
            .fields("sigv4")
            .map(found -> sigv4(found, defaults))
            .orElse(new SigV4Settings("", "", Optional.empty(), "", "", "", "", Map.of(), false));
    var sns = new Sns(sender, sigv4, texts, defaults.network().rules());
    settings.done("sns");
    return settings.build(sns);
  }

  private static SigV4Settings sigv4(Fields fields, Defaults defaults) {
    fields.ignored("service_name", "requests are always signed for sns");
    return SigV4Settings.read(fields, new Settings(fields, defaults).secret("secret_key"));
  }
}
