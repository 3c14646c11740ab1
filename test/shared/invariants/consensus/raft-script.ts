/**
 * Plays the mission `replicated-log` one action at a time. No rule runs by itself (help level L0), so a message stays
 * in its recipient's inbox until the script answers it. The second half of the file has the scripts that several test
 * files share.
 */
import { describeRefusal } from '#shared/describe/refusals.ts'
import { faults } from '#shared/faults/index.ts'
import { replicatedLog } from '#shared/missions/replicated-log/index.ts'
import { correctResponse, hasWonElection } from '#shared/missions/replicated-log/protocol.ts'
import type { AppendEntries, Message, ReplicatedLogTypes, Self } from '#shared/missions/replicated-log/state.ts'
import { clusterInfoOf } from '#shared/sim/create-world.ts'
import { ALWAYS_MIN_RNG } from '#shared/sim/engine/rng.ts'
import type { ClusterInfo } from '#shared/sim/model/invariant.ts'
import type { Fact, FactOf } from '#shared/sim/model/facts.ts'
import { durableField } from '#shared/sim/model/fields.ts'
import type { Input, RecordedAction } from '#shared/sim/model/inputs.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { StartPosition } from '#shared/sim/model/start-position.ts'
import type { Json, NodeEvent, NodeId, Settings } from '#shared/sim/model/types.ts'
import { startSimulation } from '#shared/sim/simulation.ts'
import type { Simulation } from '#shared/sim/simulation.ts'
import { mission } from './raft-mission.ts'

const LATENCY_MS = 500
/** Time between two actions: long enough for the disk to finish the first one's writes. */
const ACTION_MS = 100
const DURATION_MS = 600_000

const grant = replicatedLog.protocol.actions['grant-vote']

/** The mission always persists a vote before it sends it. With `durable: false` this action skips the write. */
const grantWithOptionalSync: typeof grant = {
  ...grant,
  fields: { ...grant.fields, durable: durableField() } as typeof grant.fields,
  perform: (self, action, out) =>
    grant.perform(self, action, 'durable' in action && action.durable === false ? { ...out, sync: () => {} } : out),
}

const figure7 = replicatedLog.setup.positions!['figure-7']!

/**
 * Figure 7 of the Raft paper leaves open which entries are committed. Here D still leads term 6, and knows that four of
 * the seven nodes have entry 9.
 */
const figure7WithLeader: StartPosition<ReplicatedLogTypes> = {
  ...figure7,
  initialState(id, fresh) {
    const { disk, memory } = figure7.initialState(id, fresh)
    if (id !== 'D') return { disk, memory }
    return { disk: { ...disk, term: 6 }, memory: { ...memory, role: 'leader', matchIndex: { A: 10, B: 9, E: 10 } } }
  },
}

interface ScriptOptions {
  position?: 'figure-7' | 'figure-8'
  /** A misconception of the mission. Its rules decide the votes in `elect` and the index in `commit`. */
  misconception?: string
  clients?: boolean
}

export class RaftScript {
  readonly mission: Mission
  readonly settings: Settings
  readonly cluster: ClusterInfo
  readonly facts: Fact[] = []
  readonly inputs: Input[] = []
  readonly #sim: Simulation
  readonly #rules: typeof replicatedLog.protocol.rules
  /** Id of the latest fault on each node. */
  readonly #faultIds = new Map<NodeId, string>()

  constructor(nodes: number, { position, misconception, clients = false }: ScriptOptions = {}) {
    // The leader of a start position was elected before the run, so no fact shows its votes.
    const { 'quorum-to-lead': _quorumToLead, ...withoutQuorumToLead } = mission.scoring.invariants
    this.mission = {
      ...replicatedLog,
      scoring: {
        ...replicatedLog.scoring,
        invariants: position === undefined ? mission.scoring.invariants : withoutQuorumToLead,
      },
      protocol: {
        ...replicatedLog.protocol,
        actions: { ...replicatedLog.protocol.actions, 'grant-vote': grantWithOptionalSync },
      },
      setup: { ...replicatedLog.setup, positions: { ...replicatedLog.setup.positions, 'figure-7': figure7WithLeader } },
    } as unknown as Mission
    this.#rules = {
      ...replicatedLog.protocol.rules,
      ...(misconception === undefined ? {} : replicatedLog.protocol.misconceptions[misconception]!.replaces),
    } as typeof replicatedLog.protocol.rules
    this.settings = {
      nodes,
      level: 'L0',
      clockOffsetsMs: Array.from({ length: nodes }, () => 0),
      latency: { shape: 'constant', ms: LATENCY_MS },
      syncMs: 30,
      beliefs: {},
      playedBy: Array.from({ length: nodes }, () => 'student'),
      hasClients: clients,
      durationMs: DURATION_MS,
      ...(position === undefined ? {} : { position }),
    }
    this.cluster = clusterInfoOf(this.mission, { seed: 1, settings: this.settings })
    this.#sim = startSimulation(
      { mission: this.mission, faults, sink: fact => this.facts.push(fact) },
      1,
      this.settings,
    )
    this.wait(ACTION_MS)
  }

  self(node: NodeId): Self {
    return this.#sim.self(this.#sim.ids.indexOf(node)) as unknown as Self
  }

  /** Returns every node's log as the terms of its entries, such as `1 2 4`. */
  logs(): string[] {
    return this.#sim.ids.map(id =>
      this.self(id)
        .disk.log.map(({ term }) => term)
        .join(' '),
    )
  }

  /** Lets time pass: by default, until the messages that are in flight have arrived. */
  wait(ms = LATENCY_MS): void {
    this.#sim.runUntil(this.#sim.world.nowMs + ms)
  }

  /** Performs an action, then waits. Throws if the simulation refuses the action. */
  act(node: NodeId, action: RecordedAction, waitMs = ACTION_MS): void {
    const factsBefore = this.facts.length
    this.#submit({ kind: 'act', atMs: this.#sim.world.nowMs, seat: this.#sim.ids.indexOf(node), action })
    const refusal = this.facts.slice(factsBefore).find(fact => fact.kind === 'refused')
    if (refusal !== undefined)
      throw new Error(`${node} cannot ${action.kind}: ${describeRefusal(refusal.reason, this.mission)}`)
    this.wait(waitMs)
  }

  /** Returns the id of the latest message of a kind that `node` received from `from`. */
  messageId(node: NodeId, from: NodeId, kind: Message['kind']): string {
    return this.#received(node, from, kind).message
  }

  crash(node: NodeId): void {
    this.#startFault(node, 'crash', { nodes: [node] })
  }

  /** Crashes a node and discards the writes that its disk has not finished. */
  powerFailure(node: NodeId): void {
    this.#startFault(node, 'power-cut', { nodes: [node] })
  }

  isolate(node: NodeId): void {
    this.#startFault(node, 'partition', { side: [node] })
  }

  restart(node: NodeId): void {
    this.#submit({ kind: 'heal', atMs: this.#sim.world.nowMs, id: this.#faultIds.get(node)! })
    this.wait(ACTION_MS)
  }

  /** Starts an election, and lets each of the voters grant or deny its vote. */
  requestVotes(candidate: NodeId, voters: readonly NodeId[]): void {
    this.act(candidate, { kind: 'start-election' })
    this.wait()
    for (const voter of voters) {
      const request = this.#received(voter, candidate, 'request-vote')
      const self = this.self(voter)
      const event = { on: 'message', message: self.inbox.find(({ n }) => n === request.inboxNumber) }
      const grants = this.#rules['grant-vote']!.when(self, event as NodeEvent<ReplicatedLogTypes>)
      this.act(voter, { kind: grants ? 'grant-vote' : 'deny-vote', message: request.message })
    }
    this.wait()
  }

  /** Makes a candidate the leader, whatever votes it has. It appends an empty entry and sends a heartbeat. */
  lead(candidate: NodeId): void {
    this.act(candidate, { kind: 'become-leader' })
    this.heartbeat(candidate)
  }

  /** Holds an election, and returns whether the candidate won it and now leads. */
  elect(candidate: NodeId, voters: readonly NodeId[]): boolean {
    this.requestVotes(candidate, voters)
    const won = hasWonElection(this.self(candidate))
    if (won) this.lead(candidate)
    return won
  }

  /** Sends AppendEntries to all peers, and waits until it has arrived. */
  heartbeat(leader: NodeId): void {
    this.act(leader, { kind: 'heartbeat' })
    this.wait()
  }

  /** Lets a follower answer the leader's latest AppendEntries correctly, and waits until the answer has arrived. */
  answerAppend(follower: NodeId, leader: NodeId): void {
    const { message, body } = this.#received(follower, leader, 'append-entries')
    this.act(follower, { kind: correctResponse(this.self(follower), body as AppendEntries), message })
    this.wait()
  }

  /** Repeats AppendEntries until the followers have acknowledged the leader's log up to `index`: by default, all. */
  replicate(leader: NodeId, followers: readonly NodeId[], index = this.self(leader).disk.log.length): void {
    for (let attempt = 0; attempt < 20; attempt++) {
      const behind = followers.filter(follower => (this.self(leader).memory.matchIndex[follower] ?? 0) < index)
      if (behind.length === 0) return
      this.heartbeat(leader)
      for (const follower of behind) this.answerAppend(follower, leader)
    }
    throw new Error(`${followers.join(', ')} did not catch up with ${leader}`)
  }

  /** Commits what the commit rule allows, if anything, and applies it. */
  commit(leader: NodeId): void {
    const rule = this.#rules['commit']!
    const event = { on: 'start', restarted: false } as const
    if (!rule.when(this.self(leader), event)) return
    for (const action of rule.act(this.self(leader), event, ALWAYS_MIN_RNG)) this.act(leader, action as RecordedAction)
    this.act(leader, { kind: 'apply' })
  }

  /** Ends the run. After that, `inputs` is a complete recording. */
  end(): void {
    this.#submit({ kind: 'end', atMs: this.#sim.world.nowMs })
  }

  #submit(input: Input): void {
    this.inputs.push(input)
    this.#sim.submit(input)
  }

  #startFault(node: NodeId, type: string, params: { [name: string]: Json }): void {
    const id = `${type}-${node}`
    this.#faultIds.set(node, id)
    this.#submit({ kind: 'fault', atMs: this.#sim.world.nowMs, id, type, params, durationMs: 30_000 })
    if (!this.#sim.world.faults.some(fault => fault.id === id)) throw new Error(`the fault ${id} did not start`)
  }

  #received(node: NodeId, from: NodeId, kind: Message['kind']): FactOf<'delivered'> {
    const fact = this.facts
      .filter(candidate => candidate.kind === 'delivered')
      .findLast(candidate => candidate.node === node && candidate.from === from && candidate.body.kind === kind)
    if (fact === undefined) throw new Error(`${node} has received no ${kind} from ${from}`)
    return fact
  }
}

/** A and B are candidates in term 1. C votes for A, loses power in the same millisecond, restarts, and votes for B. */
export function voteAcrossPowerFailure({ persisted }: { persisted: boolean }): RaftScript {
  const script = new RaftScript(3)
  script.act('A', { kind: 'start-election' })
  script.act('B', { kind: 'start-election' })
  script.wait()
  script.act('C', { kind: 'grant-vote', message: script.messageId('C', 'A', 'request-vote'), durable: persisted }, 0)
  script.powerFailure('C')
  script.restart('C')
  script.act('B', { kind: 'resend-request-vote' })
  script.wait()
  script.act('C', { kind: 'grant-vote', message: script.messageId('C', 'B', 'request-vote') })
  script.wait()
  return script
}

/** A and B both win term 1 with the vote of C. Those in `senders` send a heartbeat before they hear of each other. */
export function twoWinners(senders: readonly NodeId[]): RaftScript {
  const script = voteAcrossPowerFailure({ persisted: false })
  for (const node of ['A', 'B']) script.act(node, { kind: 'become-leader' })
  for (const node of senders) script.act(node, { kind: 'heartbeat' })
  return script
}

/** A becomes the leader of five nodes with its own vote and those of `voters`. */
export function leadWithVotes(voters: readonly NodeId[]): RaftScript {
  const script = new RaftScript(5)
  script.requestVotes('A', voters)
  script.lead('A')
  return script
}

/** A leads three nodes. It has appended a client's request and sent it to B and C, which have not answered yet. */
export function pendingRequest(): { script: RaftScript; request: string } {
  const script = new RaftScript(3, { clients: true })
  script.elect('A', ['B', 'C'])
  script.replicate('A', ['B', 'C'])
  for (let seconds = 0; script.self('A').requests.length === 0; seconds++) {
    if (seconds > 300) throw new Error('no client sent a request to A')
    script.wait(1_000)
  }
  const { request } = script.facts.filter(fact => fact.kind === 'requested').findLast(fact => fact.node === 'A')!
  script.act('A', { kind: 'append', request })
  script.heartbeat('A')
  return { script, request }
}

/** Figure 7 of the Raft paper, after D has committed entry 9 as the leader of term 6. */
export function figure7AfterCommit(misconception?: string): RaftScript {
  const script = new RaftScript(7, { position: 'figure-7', ...(misconception === undefined ? {} : { misconception }) })
  script.heartbeat('D')
  script.commit('D')
  return script
}

/** Figure 8 (c) of the Raft paper: A leads term 4, and three of the five nodes have entry 2 of term 2. */
export function figure8c(misconception?: string): RaftScript {
  const script = new RaftScript(5, { position: 'figure-8', ...(misconception === undefined ? {} : { misconception }) })
  // The invariants learn from this message that A leads term 4.
  script.heartbeat('A')
  return script
}

/** Continues with Figure 8 (d): A crashes, E wins term 5, overwrites index 2 on every node, and commits its log. */
export function figure8d(script: RaftScript): void {
  script.crash('A')
  if (!script.elect('E', ['B', 'C', 'D'])) throw new Error('E did not win term 5')
  script.replicate('E', ['B', 'C', 'D'])
  script.restart('A')
  script.replicate('E', ['A'])
  script.commit('E')
}
