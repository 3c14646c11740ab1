import type { ConceptCardId } from '#shared/lesson/cards/ids.ts'
import type { ScriptId } from '#shared/lesson/sessions/scripts.ts'
import { language } from './language.ts'
import type { Translation } from './language.ts'

/** What students do and what the instructor says at each cue of a session plan. Each is one short sentence. */
export const english = {
  scripts: {
    code: ['Join with the code, and type a name.', 'You will be one node, and you know only what reaches you.'],
    rules: ['Read the goal and the rule on their screens.', 'Read your goal and your rule before we start.'],
    practice: ['Try the controls, with no faults and no result.', 'Nothing counts yet, so try every button.'],
    round: ['Play while the planned faults happen.', 'This round counts, and the network will fail.'],
    chart: ['Find their cluster on the chart.', 'Find your cluster: was it safe, and how many clients did it serve?'],
    cause: ['Vote alone, talk to a neighbour, and vote again.', 'Look at the three moments: which node caused this?'],
    answer: ['Compare the answer with their vote.', 'What did this node know when it decided?'],
    card: ['Answer the question on the card.', 'Read the card, then answer its question.'],
    'voted-card': ['Vote on the card’s question on their screens.', 'Vote alone first, and we will talk afterwards.'],
    agree: ['Agree on one rule in each cluster.', 'Agree with your cluster on one thing to do differently.'],
    'round-again': ['Play again with the rule that they agreed on.', 'Expect the same faults, and follow your rule.'],
    compare: ['Follow their cluster’s arrow from round 1 to round 2.', 'What did your rule change, and what was luck?'],
    position: ['Play from a prepared situation.', 'This round starts in the middle, so read your state first.'],
    'position-question': ['Answer the question on the projector.', 'Use what your node saw to answer this question.'],
    demo: ['Watch a cluster of bots.', 'A message was sent: who knows that it arrived?'],
    replay: ['Watch one cluster’s replay, and suggest another decision.', 'When was it too late to prevent this?'],
    lab: ['Predict the result of each change in the lab.', 'What will happen if I change this setting?'],
    sheet: ['Fill in the worksheet, and submit it.', 'Begin with what happened to your own node.'],
    blank: ['Talk in pairs for three minutes.', 'In an app that you use, which request must wait during a partition?'],
    sentences: ['Read the summary.', 'Which of these sentences was new to you?'],
    terms: ['Ask about the terms.', 'Which of these terms could you not explain yet?'],
    home: ['Say one sentence each, and note any homework.', 'Tell your neighbour in one sentence what you learned.'],
  } satisfies { [Id in ScriptId]: readonly [students: string, say: string] },
  /** Sentences that replace the general ones in a mission. */
  missions: {
    'quorum-store': {
      rules: 'Serve your clients, never return a stale value, and wait for three replicas.',
      practice: 'Nothing counts yet: everyone does one read and one write.',
      agree: 'Agree with your cluster on what to do when you have no quorum.',
      'round-again': 'The same faults will hit other nodes, so follow your rule.',
      compare: 'Why did no safe cluster serve 100%?',
    },
    election: {
      rules: 'You need the votes of more than half of the nodes, counting your own.',
      demo: 'A vote was sent: who knows that it arrived?',
    },
  } satisfies { [missionId: string]: { [Id in ScriptId]?: string } },
  /** The sentence for each concept card. */
  cards: {
    definition: 'In a distributed system, one part can fail while the rest keeps running.',
    illusions: 'What holds on one computer does not hold across a network.',
    silence: 'When no reply comes, you cannot tell why.',
    'slow-or-dead': 'A timeout cannot tell a slow node from a crashed one.',
    failures: 'Which of these four failures have you met?',
    byzantine: 'One liar can split three generals, but not four.',
    'replication-sharding': 'Replication copies the keys, and sharding divides them.',
    'copy-or-split': 'Replicate to survive failures, and shard when one machine is too small.',
    cap: 'During a partition, you either refuse some clients or risk a stale answer.',
    degrade: 'Decide for each kind of request whether it can go ahead during a partition.',
    clocks: 'Two clocks never agree exactly, so their timestamps cannot order events.',
    lamport: 'Give each event on this card its Lamport timestamp, on paper.',
    vectors: 'Compare two vectors entry by entry: did one event know of the other?',
    ladder: 'Use the cheapest coordination that still protects your invariant.',
    quorum: 'If R + W is more than N, every read meets the latest completed write.',
    lease: 'A lease expires by itself, so a crashed holder cannot block the others.',
    fencing: 'The storage must reject a write that carries an older token.',
    paxos: 'A proposer must adopt the accepted value with the highest ballot that it hears of.',
    raft: 'A leader commits an entry of its own term once a majority stores it.',
    compared: 'What does each protocol assume, and what does it guarantee?',
    idempotency: 'A retry is safe only if doing it twice has the effect of doing it once.',
    backpressure: 'When the queue is full, slow the sender down or reject the request.',
    'circuit-breaker': 'Stop calling a failing service, so that it can recover.',
    tail: 'A request that needs many parts waits for the slowest one.',
    'measure-first': 'Which metric would have warned you first in your round?',
    loop: 'Detect, decide, converge, recover: which took longest in your round?',
    truetime: 'Spanner waits out its clock uncertainty before it confirms a commit.',
    snapshots: 'A read at a timestamp returns the same version, whenever it runs.',
    crdt: 'Replicas converge if their merge gives the same result in any order.',
    'or-set': 'A remove deletes only the adds that it has seen, so a concurrent add wins.',
    kafka: 'Exactly once means retrying, and discarding the duplicates.',
    dynamo: 'Dynamo keeps concurrent versions and lets the application merge them.',
  } satisfies { [Id in ConceptCardId]: string },
}

export const texts: Translation<typeof english> =
  language === 'en' ? english : (await import('./es/session-scripts.ts')).texts
