package io.carillon.net.listen.limit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.carillon.net.listen.channel.RefusalPolicy;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class BusyRefusalTest {
    @ParameterizedTest(name = "{0}")
    @CsvSource(
            textBlock =
                    """
                    MQTT 3.1.1,            100d00044d51545404020000000163,           '',         20020003
                    MQTT 3.1.1 without ID, 100c00044d515454040200000000,             '',         20020003
                    the bridge bit,        100d00044d51545484020000000163,           20020003,   20020003
                    MQTT 5.0,              100e00044d5154540502000000000163,         '',         2003009700
                    MQTT 5.0 without ID,   101000044d51545405020000032100140000,     2003009700, 2003009700
                    cut in the properties, 101000044d515454050200000321,             '',         2003009700
                    cut in the length,     1080,                                     '',         20020003
                    no CONNECT,            c000,                                     '',         ''
                    """)
    void respondsByThePolicy(String what, String connect, String byDefault, String withConnack) {
        assertEquals(byDefault, response(RefusalPolicy.CLOSE_IF_TEMPORARY, connect), what);
        assertEquals(withConnack, response(RefusalPolicy.ALWAYS_CONNACK, connect), what);
    }

    private static String response(RefusalPolicy policy, String connect) {
        EmbeddedChannel channel = new EmbeddedChannel(new BusyRefusal(policy));
        channel.writeInbound(Unpooled.wrappedBuffer(ByteBufUtil.decodeHexDump(connect)));
        assertFalse(channel.isOpen());
        ByteBuf response = channel.readOutbound();
        return response == null ? "" : ByteBufUtil.hexDump(response);
    }
}
