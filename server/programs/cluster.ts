// Drives one run in real time: it starts the nodes, applies the faults in turn while clients send requests, lets the
// replicas converge, and makes the final reads. See docs/decisions/48-programs-have-their-own-driver.md.

import { join } from 'node:path'
import { formatJson } from '#shared/consistency/json.ts'
import { formatSecondsWithUnit } from '#shared/i18n/format.ts'
import { createRng } from '#shared/sim/engine/rng.ts'
import { createFolder } from '../cli/files.ts'
import { Client } from './client.ts'
import type { ClientRequest } from './client.ts'
import { RunClock } from './clock.ts'
import { excerpt, RunFailure } from './failure.ts'
import type { Timing } from './limits.ts'
import { Network } from './network.ts'
import { NodeProcess } from './node-process.ts'
import type { Body } from './protocol.ts'
import { scheduleFaults } from './schedule.ts'
import type { AppliedFault, ProgramFault, ScheduledFault } from './schedule.ts'
import type { RunHistory, Workload } from './workloads/workload.ts'

const FINAL_READ_ATTEMPTS = 3

export interface RunSettings {
  workload: Workload
  /** From `resolveCommand`. */
  command: readonly string[]
  nodeCount: number
  faults: readonly ProgramFault[]
  seed: number
  /** An absolute path for the nodes' working directories, the logs and the report. */
  folder: string
  timing: Timing
  /** Receives the name of each phase as it begins, such as `partition at n2 (1/3)`. */
  onPhase?(phase: string): void
}

export const overloadFailure = (): RunFailure =>
  new RunFailure(
    'overloaded',
    'A request timed out while this machine was too busy to deliver messages on time. ' +
      'Run again with fewer --jobs or --nodes, or close other programs.',
  )

/** Describes how a request that was not served has ended, as the predicate of a sentence. */
export const describeUnserved = ({ reply }: ClientRequest): string =>
  reply === null ? 'got no reply' : `got \`${excerpt(formatJson(reply.body))}\``

export class ProgramCluster {
  readonly clock = new RunClock()
  readonly network: Network
  readonly nodes = new Map<string, NodeProcess>()
  readonly clients: readonly Client[]
  /** A final read that failed, if the final reads are incomplete. */
  unservedRead: ClientRequest | undefined
  private readonly settings: RunSettings
  private readonly ids: readonly string[]
  private readonly requests: ClientRequest[] = []
  private readonly finalReads: ClientRequest[] = []
  private readonly faults: AppliedFault[] = []
  /** The nodes that have been initialised and have not crashed since. */
  private readonly ready = new Set<string>()
  private isLoadOver = false

  constructor(settings: RunSettings) {
    const { workload, command, nodeCount, seed, folder } = settings
    const { clock } = this
    const ids = Array.from({ length: nodeCount }, (_, index) => `n${index}`)
    this.settings = settings
    this.ids = ids
    this.network = new Network({ ids, seed, clock, write: (id, line) => this.nodes.get(id)!.write(line) })
    for (const id of ids) {
      const onLine = (line: string): void => this.network.sendLine(id, line)
      this.nodes.set(id, new NodeProcess(id, { command, folder: join(folder, id), clock, onLine }))
    }
    this.clients = Array.from(
      { length: nodeCount * (workload.clientsPerNode ?? 1) },
      (_, index) => new Client(ids[index % nodeCount]!, this.network, clock, workload),
    )
  }

  get history(): RunHistory {
    return {
      requests: [...this.requests, ...this.finalReads].sort((a, b) => a.id - b.id),
      finalReads: this.finalReads.filter(({ status }) => status === 'ok'),
      messages: this.network.internalMessages,
      faults: this.faults,
    }
  }

  /** Performs the run. Rejects with the reason for which the clock was stopped early. No node runs afterwards. */
  async run(): Promise<void> {
    const nodes = [...this.nodes.values()]
    try {
      this.settings.onPhase?.('starting')
      for (const id of this.ids) createFolder(join(this.settings.folder, id))
      await this.start(nodes)
      await Promise.all([this.applyFaults(), this.sendLoad()])
      await this.sendFinalReads()
    } catch (error) {
      this.clock.stop(error)
      throw this.clock.signal.reason
    } finally {
      this.clock.stop()
      await Promise.all(nodes.map(node => node.kill()))
    }
  }

  /** Spawning blocks this process, so no timeout begins until all nodes have been spawned. */
  private async start(nodes: readonly NodeProcess[]): Promise<void> {
    for (const node of nodes) node.start()
    await Promise.all(nodes.map(node => this.initialize(node)))
  }

  private async initialize(node: NodeProcess): Promise<void> {
    const { workload, timing } = this.settings
    const { id } = node
    const client = new Client(id, this.network, this.clock, workload)
    const send = async (body: Body, code: 'no-init' | 'no-topology'): Promise<void> => {
      const request = await client.request(body, timing.setupTimeoutMs)
      if (request.status === 'ok') return
      if (request.isLostToLag) throw overloadFailure()
      const { type } = body
      const sentence =
        request.reply === null
          ? `${id} did not answer ${type} within ${formatSecondsWithUnit(timing.setupTimeoutMs)}. ${node.describeStdout(`${type}_ok`)}`
          : `The ${type} request to ${id} ${describeUnserved(request)}. Handle ${type}, and reply with ${type}_ok.`
      throw new RunFailure(code, sentence, id)
    }
    this.network.hold(id)
    await send({ type: 'init', node_id: id, node_ids: this.ids }, 'no-init')
    if (workload.topology) await send({ type: 'topology', topology: workload.topology(this.ids) }, 'no-topology')
    this.network.release(id)
    this.ready.add(id)
  }

  private async applyFaults(): Promise<void> {
    const { faults, seed, timing, onPhase } = this.settings
    const schedule = scheduleFaults(faults, this.ids, seed, timing)
    onPhase?.('requests')
    await this.clock.sleep(schedule.length === 0 ? 2 * timing.gapMs : timing.gapMs)
    for (const [index, fault] of schedule.entries()) {
      onPhase?.(`${fault.type} at ${fault.node} (${index + 1}/${schedule.length})`)
      await this.applyFault(fault)
      onPhase?.(`healed (${index + 1}/${schedule.length})`)
      await this.clock.sleep(timing.gapMs)
    }
    this.isLoadOver = true
  }

  private async applyFault(scheduled: ScheduledFault): Promise<void> {
    const { clock, network } = this
    const node = this.nodes.get(scheduled.node)!
    const fault = { ...scheduled, fromMs: clock.nowMs, toMs: Infinity }
    this.faults.push(fault)
    network.setFault(fault)
    if (fault.type === 'crash') {
      this.ready.delete(node.id)
      await node.kill()
      for (const client of this.clients) if (client.node === node.id) client.abandon()
    } else if (fault.type === 'pause') {
      node.signal('SIGSTOP')
      network.hold(node.id)
    }

    await clock.sleep(fault.durationMs)

    fault.toMs = clock.nowMs
    network.setFault(null)
    if (fault.type === 'crash') await this.start([node])
    else if (fault.type === 'pause') {
      node.signal('SIGCONT')
      network.release(node.id)
    }
  }

  private async sendLoad(): Promise<void> {
    const { workload, seed, timing } = this.settings
    const { clock, clients } = this
    const rng = createRng(seed, 'load')
    let drawCount = 0
    const draw = (min: number, max: number): number => rng.between('draw', String(drawCount++), min, max)
    const nextRequest = workload.createLoad(draw)
    const timeoutMs = workload.timeoutMs ?? timing.requestTimeoutMs
    // Even in a large cluster, each client sends a request between two faults.
    const pauseMsMax = Math.ceil(Math.min((2_000 * clients.length) / workload.requestsPerSecond, timing.gapMs))
    await Promise.all(
      clients.map(async client => {
        while (!this.isLoadOver) {
          await clock.sleep(draw(1, pauseMsMax))
          if (this.ready.has(client.node)) this.requests.push(await client.request(nextRequest(clock.nowMs), timeoutMs))
        }
      }),
    )
  }

  /** Sends each final read to each node, and repeats those that are still needed. */
  private async sendFinalReads(): Promise<void> {
    const { workload, timing, onPhase } = this.settings
    if (workload.finalReads === undefined) return
    onPhase?.('waiting for the final reads')
    await this.clock.sleep(timing.settleMs)
    const { list, servedBy } = workload.finalReads
    const isServed = ({ node, body }: Pick<ClientRequest, 'node' | 'body'>): boolean =>
      this.finalReads.some(
        read => read.status === 'ok' && read.body === body && (servedBy === 'any node' || read.node === node),
      )
    const bodies = list(this.requests)
    const readFrom = async (client: Client): Promise<void> => {
      for (const body of bodies.filter(one => !isServed({ node: client.node, body: one }))) {
        const read = await client.request(body, timing.requestTimeoutMs)
        this.finalReads.push(read)
        // A silent node would cost one timeout for each key.
        if (read.reply === null) return
      }
    }
    const isComplete = (): boolean => this.ids.every(node => bodies.every(body => isServed({ node, body })))
    for (let attempt = 0; attempt < FINAL_READ_ATTEMPTS; attempt++) {
      if (attempt > 0) await this.clock.sleep(timing.gapMs)
      await Promise.all(this.clients.slice(0, this.ids.length).map(readFrom))
      if (isComplete()) return
    }
    const failed = this.finalReads.filter(({ status }) => status !== 'ok')
    this.unservedRead = failed.findLast(read => !isServed(read)) ?? failed.at(-1)
  }
}
