package computer.autonet.service.bridge;

import computer.autonet.adapter.chain.ChainWallet;
import computer.autonet.terminal.Password;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Opens a wallet with the password from a file, the environment or the terminal. */
public final class WalletOpener {
    public static final String PASSWORD = "AUTONET_WALLET_PASSWORD";

    private WalletOpener() {}

    public static ChainWallet open(Path file, @Nullable Path passwordFile, String flag, Path folder) {
        return ChainWallet.open(
                file,
                new String(Password.find(passwordFile, flag, PASSWORD, "the wallet's", "Password of " + file + ": ")),
                folder);
    }
}
