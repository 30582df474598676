/** Gives the world the models of a compiled run, whose handlers lead into the tier. */

import { put } from '../../kernel/collect.js';
import type { AnyModel, Request as RequestMessage } from '../../model/index.js';
import type { Node } from '../world/node.js';
import type { GroupUse, LoweredGroup, Lowering, Settings } from './lowering.js';
import type { Request } from './request.js';
import { Server } from './server.js';
import { Station } from './station.js';
import { Task } from './task.js';
import type { Tier } from './tier.js';

interface HostedGroup {
  readonly name: string;
  readonly params: Settings;
  readonly price?: { readonly request?: unknown; readonly execution?: unknown } | undefined;
}

const newTask = (server: Server, request: Request) => new Task(server, request);

const gaugesAfter = (prepare: (ctx: { self: number }) => void, { gauges = {} }: AnyModel): typeof gauges =>
  Object.fromEntries(
    Object.entries(gauges).map(([name, gauge]) => [
      name,
      {
        ...gauge,
        read(state, ctx, consumers) {
          if (state !== undefined) prepare(ctx);
          return gauge.read(state, ctx, consumers);
        },
      },
    ]),
  );

export class Host {
  private readonly groups = new Map<string, LoweredGroup>();

  constructor(private readonly tier: Tier) {
    tier.world.stations.classOf = this.stationClass.bind(this);
  }

  private stationClass({ group }: Node, name: string): typeof Station | undefined {
    const lowered = this.groups.get(group.name);
    return lowered === undefined || lowered.generalStations?.includes(name) ? undefined : Station;
  }

  model({ name, params, price }: HostedGroup, { model, lower }: Lowering, use: GroupUse): AnyModel {
    const lowered = lower?.(params, use);
    if (lowered === undefined) return model;
    const { tier } = this;
    const { behaviourOf, monitor, init, after, beforeGauge, on = {} } = put(this.groups, name, lowered);
    const isBilled = (price?.request ?? price?.execution) !== undefined;
    const serverOf = ({ self }: { readonly self: number }) => tier.servers[self] as Server;
    const handlers = Object.entries(on).map(([kind, handle]) => [
      kind,
      (_: unknown, message: never, ctx: { self: number }) => handle(serverOf(ctx), message),
    ]);
    return {
      ...model,
      ...(monitor && { monitor }),
      ...(after && { after: (_state, ctx) => after(serverOf(ctx)) }),
      ...(beforeGauge && { gauges: gaugesAfter((ctx) => beforeGauge(serverOf(ctx)), model) }),
      init(durable, ctx, prepared) {
        while (tier.servers.length < tier.world.nodes.length) tier.servers.push(undefined);
        tier.servers[ctx.self] ??= new Server(
          tier,
          tier.world.nodes[ctx.self]!,
          behaviourOf,
          newTask,
          isBilled,
        );
        serverOf(ctx).started();
        return init ? init(serverOf(ctx), durable, prepared) : model.init(durable, ctx, prepared);
      },
      on: {
        ...model.on,
        request: (_state, request, ctx) => tier.adopt(request as RequestMessage, ctx.self),
        ...Object.fromEntries(handlers),
      },
    };
  }
}
