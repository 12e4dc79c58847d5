package computer.autonet.toy.postbox;

import computer.autonet.base.Bytes;
import computer.autonet.protocol.process.Event;

record Posted(Bytes letter) implements Event {}
