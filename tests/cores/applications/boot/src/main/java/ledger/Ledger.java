package ledger;

import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import java.time.Instant;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.Modifying;
import org.springframework.data.jpa.repository.NativeQuery;
import org.springframework.data.jpa.repository.config.EnableJpaRepositories;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.util.backoff.FixedBackOff;

/** A service for PostgreSQL, with a pool, JPA and Flyway. It books each record once, and counts each key's bookings. */
@SpringBootApplication
@EnableJpaRepositories(considerNestedRepositories = true)
public class Ledger {
    public static void main(String[] arguments) {
        SpringApplication.run(Ledger.class, arguments);
    }

    @Bean
    DefaultErrorHandler errorHandler(@Value("${retries:1000000}") long retries) {
        return new DefaultErrorHandler(new FixedBackOff(200, retries));
    }

    @Entity(name = "Booking")
    public static class Booking {
        @Id
        @GeneratedValue(strategy = GenerationType.IDENTITY)
        Long id;
        String key;
        String value;
        Instant bookedAt = Instant.now();
    }

    interface Bookings extends JpaRepository<Booking, Long> {
        boolean existsByKeyAndValue(String key, String value);

        @Modifying
        @NativeQuery("insert into totals values (?, 1) "
            + "on conflict (key) do update set bookings = totals.bookings + excluded.bookings")
        void addToTotal(String key);
    }

    @Component
    static class Listener {
        @Autowired
        private Bookings bookings;

        @Transactional
        @KafkaListener(topics = "in", groupId = "ledger")
        public void book(ConsumerRecord<String, String> record) {
            if (!bookings.existsByKeyAndValue(record.key(), record.value())) {
                Booking booking = new Booking();
                booking.key = record.key();
                booking.value = record.value();
                bookings.save(booking);
                bookings.addToTotal(record.key());
            }
        }
    }
}
