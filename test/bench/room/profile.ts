import { Session } from 'node:inspector/promises'
import { setTimeout as sleep } from 'node:timers/promises'

const PROFILE_MS = 20_000
const OTHER = 'timers, event loop and the rest'
/** A sample belongs to the innermost function on its stack whose file matches one of these patterns. */
const SUBSYSTEMS: readonly (readonly [string, RegExp])[] = [
  ['sockets: ws and system calls', /node_modules\/ws\/|^node:net|^node:internal\/stream|socket\/transport/],
  ['garbage collection', /^\(garbage collector\)/],
  [
    'encoding, decoding and validation',
    /msgpackr|server\/socket\/|shared\/wire\/|colyseus\/(?:ws-|core\/build\/(?:Prot|Tran))/,
  ],
  ['simulation', /shared\/sim\/simulation/],
  ['invariants, scores and root causes', /shared\/invariants\/|shared\/analysis\/(?!decisions\/(?:backlog|pending))/],
  ["students' views", /shared\/seat\/|seat-pages/],
  [
    'instructor views and lobby',
    /instructor-feed|class\/(?:lobby|scores)|colyseus\/(?:schema|core\/build\/serializer)/,
  ],
  ['idle students', /idle-students/],
  ['log and store', /server\/store\/|round\/(?:class-log|round-log|watermarks)|node_modules\/pg|internal\/worker/],
  ['scheduling of clusters', /server\/round\/|loop-share/],
]

/** Profiles this process's main thread, and returns each subsystem's share of the busy time, the largest first. */
export async function profileBySubsystem(): Promise<{ [subsystem: string]: number }> {
  const session = new Session()
  session.connect()
  await session.post('Profiler.enable')
  await session.post('Profiler.start')
  await sleep(PROFILE_MS)
  const { nodes } = (await session.post('Profiler.stop')).profile
  session.disconnect()
  const nodesById = new Map(nodes.map(node => [node.id, node]))
  const samples = new Map<string, number>()
  const visit = (node: (typeof nodes)[number] | undefined, caller: string): void => {
    if (node === undefined || node.callFrame.functionName === '(idle)') return
    const { url, functionName } = node.callFrame
    const subsystem = SUBSYSTEMS.find(([, pattern]) => pattern.test(url || functionName))?.[0] ?? caller
    samples.set(subsystem, (samples.get(subsystem) ?? 0) + (node.hitCount ?? 0))
    for (const id of node.children ?? []) visit(nodesById.get(id), subsystem)
  }
  visit(nodes[0], OTHER)
  const total = [...samples.values()].reduce((sum, count) => sum + count, 0)
  return Object.fromEntries([...samples].sort((a, b) => b[1] - a[1]).map(([name, count]) => [name, count / total]))
}
