/** Finds the topic of each published and each consumed message. */
import { greatest, put, sumOf } from '../../kernel/collect.js';
import type { Site } from './spans.js';
import { Service, type System, Topic } from './system.js';
import type { Delivery } from './visits.js';

/** The brokers that keep their messages in partitions. All others are imported as queues. */
const LOGS = /kafka|kinesis|event.?hub|redpanda/i;
/** Untraced producers are added if they account for more than this share of a topic's messages. */
const UNTRACED_MIN = 0.1;

export class Topics {
  /** For a site, a site that was seen at the other end of its messages. The two ends may name different destinations. */
  private readonly producers = new Map<Site, Site>();
  private readonly consumers = new Map<Site, Site>();
  /** For each service, the destinations whose messages have spans of processing. */
  private readonly processed = new Map<string, Set<string | undefined>>();
  private log: Service | undefined;

  constructor(private readonly system: System) {}

  survey({ receiver: { site }, producers, isBare }: Delivery): void {
    for (const producer of producers) {
      this.producers.set(site, producer.site);
      if (!this.consumers.has(producer.site)) this.consumers.set(producer.site, site);
    }
    if (isBare || (site.isReceive && producers.length > 0)) return;
    (this.processed.get(site.service) ?? put(this.processed, site.service, new Set())).add(site.destination);
  }

  /** Whether a receive span found no message, or one whose processing has a span of its own. */
  isPoll({ receiver: { site }, producers, isBare }: Delivery): boolean {
    const processed = isBare ? this.processed.get(site.service) : undefined;
    return processed !== undefined && (producers.length === 0 || processed.has(site.destination));
  }

  ofDelivery({ receiver: { site }, producers }: Delivery): Topic {
    return this.ofPublisher(producers[0]?.site ?? this.producers.get(site) ?? site);
  }

  ofPublisher(site: Site): Topic {
    const { topics, names } = this.system;
    const consumer = this.consumers.get(site);
    const name = names.of(
      site.destination ?? consumer?.destination ?? `${(consumer ?? site).service} messages`,
    );
    const log = [site.broker, consumer?.broker].find((each) => LOGS.test(each ?? ''));
    if (topics.has(name)) return topics.get(name)!;
    // A consumer group reads one log, so all logs share a node group.
    if (log !== undefined) this.log ??= new Service(names.of(log), 'log');
    const broker = log === undefined ? new Service(name, 'queue') : this.log!;
    return put(topics, name, new Topic(broker.operation(name)));
  }

  /** Gives the brokers names that no service has, and adds arrivals for the messages that no traced span published. */
  finish(): void {
    const { system } = this;
    for (const topic of system.topics.values()) {
      const { service: broker } = topic.operation;
      const isTaken = () =>
        system.services.has(broker.name) || (broker !== this.log && broker.name === this.log?.name);
      while (isTaken()) broker.name += `-${broker.broker}`;
      const most = greatest(topic.subscriptions.values(), ({ messages }) => messages);
      if (most === undefined) continue;
      const unmatched = sumOf([...most.unmatched.values()]);
      const untraced = Math.min(most.messages - topic.published, unmatched);
      if (untraced <= UNTRACED_MIN * most.messages) continue;
      topic.published += untraced;
      const { arrivals, mix } = system.entry(broker);
      for (const start of most.unmatched.keys()) arrivals.push(start);
      mix.set(topic.operation, (mix.get(topic.operation) ?? 0) + untraced);
    }
  }
}
