// A mission's simulated clients: which requests they send and when, and how they read the replies.

import type { ObservedCluster } from './adversary.ts'
import type { Anomaly, FinishedRequest } from './clients.ts'
import type { Json, Level, MissionTypes, NodeId, Rng, Roles, SimMs, Stage, TimingsOf } from './types.ts'

/** The simulated clients of a mission. All durations are in ms. */
export type Workload<S extends MissionTypes> = WorkloadBase<S> & (RandomClients<S> | ScriptedClients<S>)

/** The clients of a protocol that students play. They expect a guarantee, and complain when they see it violated. */
export type MissionWorkload<S extends MissionTypes> = Workload<S> &
  Required<Pick<WorkloadBase<S>, 'findAnomaly' | 'guarantee'>>

/** Clients that draw their operations at random, and contact the nodes in turn. */
export interface RandomClients<S extends MissionTypes> {
  script?: undefined
  /** Returns the range of the think time between the end of one request and the start of the next. */
  thinkTimeMs(level: Level): readonly [min: number, max: number]
  /** Returns the range for the time of a client's first request. Absent or null: 1 s to the longest think time. */
  firstRequestMs?(client: number): readonly [min: number, max: number] | null
  /**
   * Returns the fixed times at which a client sends its requests, instead of after a think time. It skips those at
   * which it still awaits a reply. Absent or null: the client has no schedule.
   */
  schedule?(client: number, nodes: number, level: Level): { firstAtMs: number; periodMs: number } | null
  /** Returns the seat to which a client sends all its requests. Absent or null: it contacts the nodes in turn. */
  homeSeat?(client: number, nodes: number, level: Level, roles: Roles): number | null
  /**
   * Returns a client's `n`-th operation. `session` is the latest non-null result of `sessionFrom`. `timings` holds the
   * current cluster-wide parameters. `roles` is empty in a mission without roles. `sharedRng` gives all clients the
   * same draws.
   */
  operation(
    client: number,
    n: number,
    rng: Rng,
    session: Json | null,
    timings: TimingsOf<S>,
    roles: Roles,
    sharedRng: Rng,
  ): S['operation']
}

/** A request that a client will send. If `atMs` is not in the future, the client sends it 1 ms from now. */
export interface ScriptedRequest<S extends MissionTypes = MissionTypes> {
  atMs: SimMs
  node: NodeId
  operation: S['operation']
}

/** What a script may read when it chooses a client's next request. */
export interface ScriptContext<S extends MissionTypes = MissionTypes> {
  client: number
  /** The number of the request to choose, from 1. */
  n: number
  nowMs: SimMs
  /** Null before the client's first request. */
  previous: FinishedRequest<S> | null
  /** The client's latest requests, oldest first. The last is `previous`. */
  history: readonly FinishedRequest<S>[]
  nodes: readonly NodeId[]
  /**
   * For aiming a request at the node or the moment at which a mistake would show. A request must not tell its node any
   * of it that the node does not know.
   */
  cluster: ObservedCluster<S>
  /** The round's timings, with the current cluster-wide parameters. */
  timings: TimingsOf<S>
  level: Level
  stage: Stage | undefined
  /** The id of the round's start position, if it has one. */
  position: string | undefined
  rng: Rng
  /** Gives all clients the same draws. */
  sharedRng: Rng
  /** Returns the other nodes that are up, and that no partition separates from `node` in either direction. */
  reachableFrom(this: void, node: NodeId): NodeId[]
}

/**
 * Clients whose every request the mission chooses. A script can follow a write with a read at another replica, or
 * arrange conflicting updates on the two sides of a partition.
 */
export interface ScriptedClients<S extends MissionTypes> {
  /**
   * Returns a client's next request, or null if it sends no more. Called at time 0 and whenever a request of the client
   * ends. A script that returns `decideAtMs` is called again then, so that it can aim at the state of that moment.
   */
  script(context: ScriptContext<S>): ScriptedRequest<S> | { decideAtMs: SimMs } | null
}

interface WorkloadBase<S extends MissionTypes> {
  /** Returns the number of clients at the round's help level. Students who do more by hand can serve fewer. */
  clientCount(nodes: number, level: Level): number
  /**
   * Returns what a client's latest request shows to have gone wrong, or null. `history` holds that client's latest
   * requests, oldest first. The client then complains to the nodes involved.
   */
  findAnomaly?(history: readonly FinishedRequest<S>[]): Anomaly<S> | null
  deadlineMs: number
  /** Returns the nodes that clients contact, given the roles. Default: all nodes in turn. */
  contactNodes?(roles: Roles): readonly NodeId[]
  /**
   * Whether a client gives up as soon as its node crashes, as on a broken connection. Default: it waits until its
   * deadline.
   */
  detectsCrashes?: true
  /** The time that a redirected request takes to reach the other node. Default: 500. */
  redirectMs?: number
  /**
   * Returns the state that a client retains from a reply for its later requests, or null to leave that state unchanged.
   * Absent if clients are stateless.
   */
  sessionFrom?(reply: S['reply']): Json | null
  /** Classifies a reply. If absent, every reply counts as served. */
  outcome?(reply: S['reply']): Outcome
  /** Set if a redirect is ordinary routing and never a student's decision, so that it does not count as declining. */
  redirectsAreRoutine?: true
  /** Absent if no consistency checker models the clients' operations. */
  history?: HistorySpec<S>
  /**
   * What clients can rely on, which the mission's contract tests check. `linearizable` is checked on the `history`.
   * Anything weaker gives its standard name, such as `causal consistency`, and the invariants that check it. At least
   * one of them must check the replies that clients receive.
   */
  guarantee?: 'linearizable' | { name: string; invariants: readonly string[] }
}

/**
 * The outcome of a request for its client. An error does not count as a response (Gilbert and Lynch, 2002). `unknown`
 * means that the reply reports a failure although the operation may have taken effect.
 */
type Outcome = 'served' | 'refused' | 'unknown'

/**
 * Maps client operations to calls on an object that the consistency checkers model. Used by invariants over histories
 * and by the export.
 */
export interface HistorySpec<S extends MissionTypes> {
  /** The name of a model in `shared/consistency/models`. `init` is the object's initial state. */
  model: string
  init: Json
  /** Returns whether an operation acts on the object. The history omits all others. Default: every operation does. */
  includes?(operation: S['operation']): boolean
  call(operation: S['operation']): { f: string; key: string | null; arg: Json }
  /**
   * Maps a reply to a response. `fail` means that the operation certainly had no effect, `info` that its outcome is
   * unknown. An undefined `result` matches any value.
   */
  response(operation: S['operation'], reply: S['reply']): { status: 'ok' | 'fail' | 'info'; result: Json | undefined }
}
