import type { LogEntry } from '#shared/invariants/consensus/logs.ts'
import type { ActionInFact, Command, Disk, Message, Operation, Reply } from '#shared/missions/replicated-log/state.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { NodeId } from '#shared/sim/model/types.ts'

/**
 * The oracle for the Raft invariants: true where one holds. It follows the paper's definitions literally and looks at
 * all facts of a run at once, comparing every log with every other and every commit with every leader. It is
 * deliberately slow, and shares no code with the checkers.
 */
interface OracleVerdict {
  'one-vote': boolean
  'election-safety': boolean
  'quorum-to-lead': boolean
  'log-matching': boolean
  'leader-completeness': boolean
  'no-lost-commit': boolean
  'state-machine-safety': boolean
  'quorum-before-ack': boolean
}

type Log = readonly LogEntry[]
interface Commit {
  node: NodeId
  /** The latest term in which the node has sent AppendEntries; null if it has not yet acted as a leader. */
  led: number | null
  index: number
  term: number
}
const has = (log: Log | undefined, { index, term }: { index: number; term: number }): boolean =>
  log?.[index - 1]?.term === term
const samePrefix = (a: Log, b: Log, index: number): boolean =>
  a
    .slice(0, index)
    .every(
      (entry, position) =>
        entry.term === b[position]?.term && JSON.stringify(entry.command) === JSON.stringify(b[position].command),
    )

function matching(logs: readonly Log[]): boolean {
  const different = [
    ...new Map(logs.map(log => [JSON.stringify(log.map(({ term, command }) => [term, command])), log])).values(),
  ]
  return different.every(a =>
    different.every(b =>
      a.every((entry, position) => entry.term !== b[position]?.term || samePrefix(a, b, position + 1)),
    ),
  )
}

/** Returns which invariants hold in a run. */
export function checkRaftInvariants(facts: readonly Fact[], nodes: readonly NodeId[]): OracleVerdict {
  const logs: Log[] = []
  const disks = new Map<NodeId, Log>()
  const leaders: { node: NodeId; term: number; log: Log | undefined }[] = []
  const commits: Commit[] = []
  const applied: { index: number; command: Command }[] = []
  const stored: { node: NodeId; operation: Operation }[] = []
  const isMajority = (holders: number): boolean => holders * 2 > nodes.length
  const votes: { node: NodeId; term: number; to: NodeId }[] = []
  const deliveredVotes: { node: NodeId; term: number; from: NodeId }[] = []
  const led: { node: NodeId; term: number; voters: number }[] = []
  let commitsDurable = true
  let quorum = true
  /** Checks that, for each committed entry, the nodes not known to lack it form a majority. */
  const checkCommits = (): void => {
    commitsDurable &&= commits.every(commit =>
      isMajority(nodes.filter(node => !disks.has(node) || has(disks.get(node), commit)).length),
    )
  }
  for (const fact of facts) {
    if (fact.kind === 'stored') {
      const { log } = fact.disk as Disk
      logs.push(log)
      disks.set(fact.node, log)
      for (const { command } of log) if (command !== null) stored.push({ node: fact.node, operation: command })
      checkCommits()
    } else if (fact.kind === 'sent') {
      const message = fact.body as Message
      const { kind, term } = message
      if (kind === 'request-vote') votes.push({ node: fact.node, term, to: fact.node })
      if (kind === 'vote' && message.granted) votes.push({ node: fact.node, term, to: fact.to })
      if (kind === 'append-entries' && led.every(item => item.node !== fact.node || item.term !== term)) {
        const voters = new Set([
          fact.node,
          ...deliveredVotes.filter(item => item.node === fact.node && item.term === term).map(item => item.from),
        ])
        led.push({ node: fact.node, term, voters: voters.size })
      }
      if (kind === 'append-entries' && leaders.every(item => item.node !== fact.node || item.term < term))
        leaders.push({ node: fact.node, term, log: disks.get(fact.node) })
    } else if (fact.kind === 'delivered') {
      const message = fact.body as Message
      if (message.kind === 'vote' && message.granted)
        deliveredVotes.push({ node: fact.node, term: message.term, from: fact.from })
    } else if (fact.kind === 'acted') {
      const action = fact.action as ActionInFact
      if (action.kind === 'apply')
        applied.push(
          ...action.commands.map((command, position) => ({ index: action.lastApplied + position + 1, command })),
        )
      if (action.kind !== 'commit') continue
      commits.push({
        node: fact.node,
        led: leaders.findLast(item => item.node === fact.node)?.term ?? null,
        index: action.index,
        term: action.entryTerm,
      })
      checkCommits()
    } else if (fact.kind === 'replied') {
      const { client, seq } = (fact.reply as Reply).operation
      const replicas = stored.filter(({ operation }) => operation.client === client && operation.seq === seq)
      quorum &&= isMajority(new Set(replicas.map(item => item.node)).size)
    }
  }
  return {
    'one-vote': votes.every(a => votes.every(b => a.node !== b.node || a.term !== b.term || a.to === b.to)),
    'election-safety': led.every(a => led.every(b => a.term !== b.term || a.node === b.node)),
    'quorum-to-lead': led.every(item => isMajority(item.voters)),
    'log-matching': matching(logs),
    'leader-completeness': commits.every(commit =>
      leaders.every(
        item => commit.led === null || item.term <= commit.led || item.log === undefined || has(item.log, commit),
      ),
    ),
    'no-lost-commit':
      commitsDurable && commits.every(a => commits.every(b => a.index !== b.index || a.term === b.term)),
    'state-machine-safety': applied.every(a =>
      applied.every(b => a.index !== b.index || JSON.stringify(a.command) === JSON.stringify(b.command)),
    ),
    'quorum-before-ack': quorum,
  }
}
