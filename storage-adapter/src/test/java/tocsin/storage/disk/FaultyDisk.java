package tocsin.storage.disk;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.nio.channels.FileChannel;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.AccessMode;
import java.nio.file.CopyOption;
import java.nio.file.DirectoryStream;
import java.nio.file.FileStore;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.FileAttributeView;
import java.nio.file.spi.FileSystemProvider;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;

/// Wraps a real directory. It counts modifications, and fails all from the n-th on until it is
/// repaired.
public final class FaultyDisk {
  private final Provider provider = new Provider();
  private long changes;
  private long failFrom = Long.MAX_VALUE;
  private final Map<Object, Unsynced> unsynced = new HashMap<>();

  /// The same folder, reached through this disk.
  public Path over(Path real) {
    return wrap(real);
  }

  /// Fails every change from the n-th on, counted from now.
  public void failFrom(long change) {
    changes = 0;
    failFrom = change;
  }

  /// Lets every change through again.
  public void repair() {
    failFrom = Long.MAX_VALUE;
  }

  /// Whether a change was refused since the last `failFrom`.
  public boolean hasFailed() {
    return changes >= failFrom;
  }

  void change() throws IOException {
    if (++changes >= failFrom) {
      changes = Math.max(changes, failFrom);
      throw new IOException("No space left on device");
    }
  }

  /// The identity of a file, which survives renaming.
  static Object identity(Path real) throws IOException {
    return Files.readAttributes(real, BasicFileAttributes.class).fileKey();
  }

  void written(Object file, Unsynced.Write undo) {
    unsynced.computeIfAbsent(file, _ -> new Unsynced()).add(undo);
  }

  void synced(Object file) {
    unsynced.remove(file);
  }

  /// Simulates a power failure: a random suffix of each file's unsynced writes is lost. Directory
  /// entries survive, as with a journal.
  public void cutPower(Path folder, Random random) throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        Unsynced writes = unsynced.remove(identity(file));
        if (writes != null) {
          writes.loseAnEnd(file, random);
        }
      }
    }
    unsynced.clear();
  }

  private Path wrap(Path real) {
    return (Path)
        Proxy.newProxyInstance(
            FaultyDisk.class.getClassLoader(),
            new Class<?>[] {Path.class, Wrapped.class},
            (_, method, arguments) -> call(real, method, arguments));
  }

  private interface Wrapped {
    Path real();
  }

  private static Object withoutProxy(Object any) {
    return any instanceof Wrapped wrapped ? wrapped.real() : any;
  }

  private static Path real(Path any) {
    return (Path) withoutProxy(any);
  }

  private Object call(Path real, Method method, Object[] arguments) throws Throwable {
    return switch (method.getName()) {
      case "real" -> real;
      case "getFileSystem" -> provider.fileSystem;
      case "equals" -> real.equals(withoutProxy(arguments[0]));
      default -> delegate(real, method, arguments);
    };
  }

  private Object delegate(Path real, Method method, Object[] arguments) throws Throwable {
    Object[] plain = arguments == null ? new Object[0] : arguments.clone();
    for (int i = 0; i < plain.length; i++) {
      plain[i] = withoutProxy(plain[i]);
    }
    try {
      Object result = method.invoke(real, plain);
      return result instanceof Path path ? wrap(path) : result;
    } catch (InvocationTargetException e) {
      throw e.getCause();
    }
  }

  private final class Provider extends FileSystemProvider {
    private final FileSystem fileSystem =
        new OneProviderFileSystem(this, Path.of("/").getFileSystem());

    private static FileSystemProvider of(Path path) {
      return real(path).getFileSystem().provider();
    }

    private static boolean writes(Set<? extends OpenOption> options) {
      return options.contains(StandardOpenOption.WRITE)
          || options.contains(StandardOpenOption.APPEND);
    }

    @Override
    public FileChannel newFileChannel(
        Path path, Set<? extends OpenOption> options, FileAttribute<?>... attributes)
        throws IOException {
      if (Files.isDirectory(real(path))) {
        return channel(path, options, attributes);
      }
      if (!writes(options)) {
        return of(path).newFileChannel(real(path), options, attributes);
      }
      change();
      return channel(path, options, attributes);
    }

    private FileChannel channel(
        Path path, Set<? extends OpenOption> options, FileAttribute<?>... attributes)
        throws IOException {
      FileChannel real = of(path).newFileChannel(real(path), options, attributes);
      return new FaultyChannel(real, real(path), FaultyDisk.this);
    }

    @Override
    public SeekableByteChannel newByteChannel(
        Path path, Set<? extends OpenOption> options, FileAttribute<?>... attributes)
        throws IOException {
      if (writes(options)) {
        return newFileChannel(path, options, attributes);
      }
      return of(path).newByteChannel(real(path), options, attributes);
    }

    @Override
    public DirectoryStream<Path> newDirectoryStream(
        Path folder, DirectoryStream.Filter<? super Path> filter) throws IOException {
      DirectoryStream<Path> all = of(folder).newDirectoryStream(real(folder), _ -> true);
      return new DirectoryStream<>() {
        @Override
        public Iterator<Path> iterator() {
          Iterator<Path> each = all.iterator();
          return new Iterator<>() {
            @Override
            public boolean hasNext() {
              return each.hasNext();
            }

            @Override
            public Path next() {
              return wrap(each.next());
            }
          };
        }

        @Override
        public void close() throws IOException {
          all.close();
        }
      };
    }

    @Override
    public void createDirectory(Path folder, FileAttribute<?>... attributes) throws IOException {
      if (!Files.exists(real(folder))) {
        change();
      }
      of(folder).createDirectory(real(folder), attributes);
    }

    @Override
    public void createLink(Path link, Path existing) throws IOException {
      change();
      of(link).createLink(real(link), real(existing));
    }

    @Override
    public void delete(Path path) throws IOException {
      change();
      of(path).delete(real(path));
    }

    @Override
    public void copy(Path source, Path target, CopyOption... options) throws IOException {
      change();
      of(source).copy(real(source), real(target), options);
    }

    @Override
    public void move(Path source, Path target, CopyOption... options) throws IOException {
      change();
      of(source).move(real(source), real(target), options);
    }

    @Override
    public boolean isSameFile(Path path, Path other) throws IOException {
      return of(path).isSameFile(real(path), real(other));
    }

    @Override
    public boolean isHidden(Path path) throws IOException {
      return of(path).isHidden(real(path));
    }

    @Override
    public FileStore getFileStore(Path path) throws IOException {
      return of(path).getFileStore(real(path));
    }

    @Override
    public void checkAccess(Path path, AccessMode... modes) throws IOException {
      of(path).checkAccess(real(path), modes);
    }

    @Override
    public <V extends FileAttributeView> V getFileAttributeView(
        Path path, Class<V> type, LinkOption... options) {
      return of(path).getFileAttributeView(real(path), type, options);
    }

    @Override
    public <A extends BasicFileAttributes> A readAttributes(
        Path path, Class<A> type, LinkOption... options) throws IOException {
      return of(path).readAttributes(real(path), type, options);
    }

    @Override
    public Map<String, Object> readAttributes(Path path, String attributes, LinkOption... options)
        throws IOException {
      return of(path).readAttributes(real(path), attributes, options);
    }

    @Override
    public void setAttribute(Path path, String name, Object value, LinkOption... options)
        throws IOException {
      of(path).setAttribute(real(path), name, value, options);
    }

    @Override
    public String getScheme() {
      return "faulty";
    }

    @Override
    public FileSystem newFileSystem(URI uri, Map<String, ?> environment) {
      throw new UnsupportedOperationException();
    }

    @Override
    public FileSystem getFileSystem(URI uri) {
      throw new UnsupportedOperationException();
    }

    @Override
    public Path getPath(URI uri) {
      throw new UnsupportedOperationException();
    }
  }
}
