package example;

import java.io.*;
import java.net.*;
import java.util.*;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.*;

// The lab's address and the console. Nothing here affects how records are delivered.
class Lab {
  // Distinguishes the records of two runs.
  static final String RUN_ID = UUID.randomUUID().toString().substring(0, 4);
  private static final BufferedReader INPUT = new BufferedReader(new InputStreamReader(System.in));

  // Creates the topic if it is missing, and returns the address. Exits if no broker responds.
  static String prepare() {
    var address = System.getProperty("bootstrap.servers", "127.0.0.1:9092");
    if (Arrays.stream(address.split(",")).noneMatch(Lab::isListening)) {
      System.out.println("No broker responds at " + address + ". Start Fencepost and its broker, and copy the command again.");
      System.exit(1);
    }
    try (var admin = Admin.create(Map.of("bootstrap.servers", address))) {
      if (!admin.listTopics().names().get().contains("orders"))
        admin.createTopics(List.of(new NewTopic("orders", Optional.of(2), Optional.empty()))).all().get();
    } catch (Exception error) {
      if (!(error.getCause() instanceof TopicExistsException)) exit(error);
    }
    return address;
  }

  // A Kafka client would retry silently for a minute or more.
  private static boolean isListening(String address) {
    try (var socket = new Socket()) {
      var uri = URI.create("tcp://" + address.trim());
      socket.connect(new InetSocketAddress(uri.getHost(), uri.getPort()), 5000);
      return true;
    } catch (IOException | IllegalArgumentException error) {
      return false;
    }
  }

  static List<String> createOrders(int count) {
    return IntStream.rangeClosed(1, count).mapToObj(number -> RUN_ID + "-" + number).toList();
  }

  static Callback printResult(ProducerRecord<String, String> record) {
    return (stored, error) -> {
      if (error != null) System.out.printf("Not acknowledged %s: %s%n", record.value(), describe(error));
      else if (!stored.hasOffset()) System.out.printf("Sent %s: its offset is unknown%n", record.value());
      else System.out.printf("Stored %s: topic %s, partition %d, offset %d%n",
          record.value(), stored.topic(), stored.partition(), stored.offset());
    };
  }

  static boolean confirmCommit() throws IOException, InterruptedException {
    System.out.println("Press Enter to commit, or type a and Enter to abort. Ctrl-C kills this program.");
    var line = INPUT.readLine();
    // On Windows, Ctrl-C ends the input just before it ends the process.
    if (line == null) Thread.sleep(2000);
    var isConfirmed = line != null && line.isBlank();
    System.out.println(isConfirmed ? "Committing..." : line == null ? "The input has ended. Aborting..." : "Aborting...");
    return isConfirmed;
  }

  // Ctrl-C sets the flag, and gives the calling thread 5 s to close its consumer.
  static AtomicBoolean watchForCtrlC() {
    var isStopped = new AtomicBoolean();
    var caller = Thread.currentThread();
    Runtime.getRuntime().addShutdownHook(new Thread(() -> {
      isStopped.set(true);
      try {
        caller.join(5000);
      } catch (InterruptedException error) {
        Thread.currentThread().interrupt();
      }
    }));
    System.out.println("Waiting for orders. Press Ctrl-C to stop.");
    return isStopped;
  }

  static String describe(Throwable error) {
    var isWrapper = error instanceof ExecutionException || error.getClass() == KafkaException.class;
    if (isWrapper && error.getCause() != null) return describe(error.getCause());
    return error.getClass().getSimpleName() + ": " + error.getMessage();
  }

  static void exit(Exception error) {
    System.out.println("Failed with " + describe(error));
    if (describe(error).startsWith("InvalidTxnStateException"))
      System.out.println("The usual cause: the broker has aborted the transaction after transaction.timeout.ms.");
    System.exit(1);
  }
}
