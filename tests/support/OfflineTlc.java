import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.rmi.server.RMISocketFactory;
import java.util.concurrent.locks.LockSupport;

/** Starts TLC without sockets. Its set of fingerprints is an RMI object, which would listen on every interface. */
public final class OfflineTlc extends RMISocketFactory {
    @Override
    public Socket createSocket(String host, int port) throws IOException {
        throw new IOException("TLC runs offline");
    }

    @Override
    public ServerSocket createServerSocket(int port) throws IOException {
        return new ServerSocket() { // never bound
            @Override
            public Socket accept() {
                while (true) {
                    LockSupport.park();
                }
            }
        };
    }

    public static void main(String[] arguments) throws Exception {
        RMISocketFactory.setSocketFactory(new OfflineTlc());
        Class.forName("tlc2.TLC").getMethod("main", String[].class).invoke(null, (Object) arguments);
    }
}
