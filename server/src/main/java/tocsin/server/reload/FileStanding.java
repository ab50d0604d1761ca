package tocsin.server.reload;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.TreeSet;

/// How the files of some folders stand: names, sizes and times, through links, as Kubernetes swaps
/// the files of a ConfigMap by swapping a link.
final class FileStanding {
    /// More than that in one folder is no folder of configuration, and the rest does not count.
    private static final int LIMIT = 2_000;

    private FileStanding() {}

    static String of(Collection<Path> folders) {
        var files = new TreeSet<String>();
        for (Path folder : folders) {
            try (DirectoryStream<Path> each =
                    Files.newDirectoryStream(
                            folder, "*.{yml,yaml,json,rules,tmpl,tpl,gotmpl,template,html,txt}")) {
                for (Path file : each) {
                    if (files.size() < LIMIT) {
                        files.add(standing(file));
                    }
                }
            } catch (IOException | java.nio.file.DirectoryIteratorException e) {
                // A folder that is not there, or a pattern in its place, stands as nothing.
                files.add(folder + " ?");
            }
        }
        return String.join("\n", files);
    }

    private static String standing(Path file) {
        try {
            return file + " " + Files.size(file) + " " + Files.getLastModifiedTime(file).toMillis();
        } catch (IOException e) {
            return file + " ?";
        }
    }
}
