package tocsin.server.api.prometheus;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.Test;
import tocsin.json.GoJson;

class StoreStatusTest {
  @Test
  void theLargestComeFirstAndNamesBreakTies() throws IOException {
    var status = new StoreStatus();
    status.count("__name__", "up", 2);
    status.count("__name__", "down", 1);
    status.count("job", "a", 2);
    status.count("job", "bb", 1);

    var bytes = new ByteArrayOutputStream();
    GoJson.PROMETHEUS.write(
        bytes, json -> JsonTree.write(json, status.tree(3, Map.of("chunkCount", 7L), 2)));

    assertThat(bytes.toString(StandardCharsets.UTF_8).replace('"', '\''))
        .isEqualTo(
            "{'headStats':{'numSeries':3,'numLabelPairs':4,'chunkCount':7},"
                + "'seriesCountByMetricName':[{'name':'up','value':2},"
                + "{'name':'down','value':1}],"
                + "'labelValueCountByLabelName':[{'name':'__name__','value':2},"
                + "{'name':'job','value':2}],"
                + "'memoryInBytesByLabelName':[{'name':'__name__','value':6},"
                + "{'name':'job','value':3}],"
                + "'seriesCountByLabelValuePair':[{'name':'__name__=up','value':2},"
                + "{'name':'job=a','value':2}]}");
  }
}
