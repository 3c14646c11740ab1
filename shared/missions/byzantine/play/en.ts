import type { Translation } from '../../../i18n/catalogue.ts'
import { formatList } from '../../../i18n/format.ts'
import type { Order, Tally } from '../state.ts'

/** A loyal general's wrong move, with the votes that it held. */
type Mistake = { node: string; order: Order } & Tally

const orders = { attack: 'Attack', retreat: 'Retreat' }
const did = { attack: 'attacked', retreat: 'retreated' }
const majorityLegend = ({ needed, total }: Mistake): string =>
  `Attack with ${needed} of ${total} votes; retreat if ${needed} are out of reach`
const relayLegend = 'Relay your order; retreat only if it missed the deadline'

export const english = {
  goal: 'Loyal generals must agree.',
  board: {
    you: 'you',
    battle: (number: number): string => `Battle ${number}`,
    battles: 'Battles',
    phases: { order: 'Order', relay: 'Relay', decide: 'Decide' },
    commander: 'Commander',
    traitor: 'Traitor',
    votes: 'Votes',
    theirVotes: 'Votes held',
    army: 'Army',
    orders,
    lies: { attack: 'attack', retreat: 'retreat', 'late-attack': 'a late attack', silence: 'nothing' },
    outcomes: {
      attack: 'All attack',
      retreat: 'All retreat',
      split: 'Split',
      disobeyed: 'Order not followed',
      open: 'Undecided',
    },
    needed: (votes: number): string => `${votes} needed`,
    secondsLeft: (seconds: number): string => `${seconds} s`,
    late: 'late',
    suppose: (node: string): string => `Could ${node} be the traitor?`,
    whatIf: (node: string): string => `What if ${node} lies?`,
    suspectSlider: 'The supposed traitor',
    possible: 'possible',
    impossible: 'impossible',
    changeHint: 'Press a message to change it',
    changeLie: (node: string): string => `Change what you send to ${node}`,
    youAreTraitor: 'You are the traitor.',
    winningMove: 'Winning move!',
    commands: (node: string): string => `${node} commands.`,
    sends: (from: string, to: string, lie: string): string => `${from} sends ${lie} to ${to}.`,
    said: {
      counted: (node: string, order: string): string => `${node} says: ${order}.`,
      unsigned: (node: string, order: string): string => `${node} says, without a signature: ${order}.`,
      missing: (node: string, _order: string): string => `${node} missed the deadline.`,
      due: (node: string, _order: string): string => `Nothing from ${node} yet.`,
    },
    decided: { attack: 'Your army attacks.', retreat: 'Your army retreats.' },
  },
  cards: {
    youCommand: 'You command this battle, and you are loyal.',
    orderRule: 'The choice is yours. Everyone gets **the same order**.',
    attackOnlyRule: 'Here a loyal commander **always orders attack**.',
    orderAll: { attack: 'Order attack', retreat: 'Order retreat' },
    order: {
      due: (commander: string): string => `You are loyal. ${commander}’s order has not arrived yet.`,
      arrived: (commander: string): string => `You are loyal. ${commander}’s order has arrived.`,
      missing: (commander: string): string => `${commander}’s order missed the deadline.`,
    },
    relayRule: 'Pass on **what you received**. A late order counts as retreat.',
    relay: { attack: 'Relay attack', retreat: 'Relay retreat' },
    wait: 'Wait',
    youAreTraitor: 'You are the traitor. Make a loyal general miscount.',
    youAreTraitorOfThree: 'You are the traitor. Split the loyal generals.',
    betrayRule: 'Pick each message. One traitor wins only if **someone breaks a rule**.',
    betrayThreeRule: 'Pick the message. Among **only three generals**, one lie can win.',
    sendThese: 'Send these',
    tryAnother: 'Try other lies',
    sendNothing: 'Send nothing',
    armyAsks: (due: number): string =>
      `Your army needs a decision.${due === 0 ? '' : ` ${due} ${due === 1 ? 'vote is' : 'votes are'} still due.`}`,
    decideRules: {
      majority: ({ needed, total }: Tally): string =>
        `Attack with **${needed} of ${total} votes**. Retreat if attack cannot reach ${needed}. Late votes mean retreat.`,
      signatures: (_tally: Tally): string => 'Obey if you end up with **exactly one signed order**. Otherwise retreat.',
      'own-order': (_tally: Tally): string => 'A loyal commander **follows its own order**.',
    },
    traitorDecideRule: 'The traitor may choose freely: only **loyal generals** must agree.',
    decide: orders,
    whoLied: 'Who is the traitor? Your guess is not scored.',
    accuseRule: 'Name a general only if **nobody else is possible**.',
    commander: (node: string): string => `Commander ${node}`,
    lieutenant: (node: string): string => `Lieutenant ${node}`,
    cannotKnow: 'Cannot know',
  },
  status: {
    awaitsOrder: (commander: string): string => `You are waiting for ${commander}’s order.`,
    lateOrder: 'A traitor may hold it back. After the Order phase, it **counts as retreat**.',
    ordered: 'Your order is sent. The lieutenants now compare it.',
    relayed: 'Your relay is sent. Watch the votes arrive.',
    armyWaits: 'Your army needs **one decision** in each battle: attack or retreat.',
    ended: {
      attack: (battle: number): string => `Battle ${battle}: your army attacks.`,
      retreat: (battle: number): string => `Battle ${battle}: your army retreats.`,
    },
    testSuspects: 'Who lied? Use the arrows on the board to **test each general** against your votes.',
    proven: (node: string): string => `Your votes **prove that ${node} lied**, given one traitor and no slow link.`,
    unproven: 'You **cannot know** who lied: several generals fit your votes. You can agree without knowing.',
    unexplained: '**No single traitor** explains your votes, so something else went wrong too.',
    orderHolds: 'One lying lieutenant **cannot overturn your order**. Test each with the arrows on the board.',
    willLie: 'You are **the traitor** in this battle. You can lie about the order once it arrives.',
    liesSplit: 'You should win: your move splits generals who follow the rules.',
    liesFail: 'Your lies alone win only if a loyal general miscounts.',
    outvoted: 'Four or more generals outvote one liar. **Among three, a lie can win**: try “Three generals”.',
    signaturesHold: 'Lies fail here, because **nobody can forge** the commander’s signature.',
    tooFew: '**Three generals are too few**: one lie makes a tie, and a tie means retreat.',
  },
  tally: {
    served: ({ count }: { count: number }): string => (count === 1 ? 'battle decided' : 'battles decided'),
    gaveUp: (): string => 'missed',
  },
  result: {
    firstStar: 'Decided in time',
    served: 'Decisions in time',
    shortfall: {
      'none-served': 'No general decided in time.',
      'few-served': 'Fewer than a quarter of the decisions came in time.',
      violation: 'The generals decided, but an invariant was violated.',
    },
  },
  coach: {
    relay: {
      success: {
        title: 'Each relay is one vote.',
        text: 'E or the commander lies. **A loyal commander must be obeyed**, and three true votes outvote one lie.',
      },
      otherOptions: {
        retreat: {
          title: 'That makes you a second liar.',
          text: 'The others can outvote one traitor, but not two. With your false vote, the traitor **splits them**.',
        },
        wait: {
          title: 'The others need your vote.',
          text: 'A missing vote counts as retreat. Together with the traitor’s lie, it could **split them**.',
        },
      },
    },
    majority: {
      success: {
        title: 'All four lieutenants retreat.',
        text: 'The commander lied to you. The others hold **the same four votes**, so they decide as you did.',
      },
      otherOptions: {
        attack: {
          title: 'You would attack alone.',
          text: 'The commander can be the traitor. Your order is only **one vote of four**.',
        },
        wait: { title: 'All votes are in.', text: 'Nothing can change the count, and your army is waiting.' },
      },
    },
    decidingVote: {
      success: {
        title: 'E’s vote made it a tie.',
        text: 'An attack needs more than half, so **a tie means retreat** for everyone.',
      },
      otherOptions: {
        attack: {
          title: 'Two votes are not a majority.',
          text: 'If E says retreat, the others retreat, and you **attack alone**.',
        },
        retreat: {
          title: 'An attack is still possible.',
          text: 'If E says attack, the others have three votes and **attack without you**.',
        },
      },
    },
    traitor: {
      introduction: {
        title: 'Now you are the traitor.',
        text: 'Change your messages, and watch the votes on the right. **A close vote invites a miscount.**',
      },
      success: {
        title: 'You win only if someone miscounts.',
        text: 'All hold **the same votes**, so they agree. Among three generals a lie can win: play that after this round.',
      },
      otherOptions: {
        silence: { title: 'Silence counts as retreat.', text: 'They all retreat, so **they still agree**. Try a lie.' },
      },
    },
  },
  debrief: {
    chose: {
      order: { attack: 'You ordered attack.', retreat: 'You ordered retreat.' },
      relay: { attack: 'You relayed attack.', retreat: 'You relayed retreat.' },
      decide: { attack: 'You attacked.', retreat: 'You retreated.' },
    },
    choseEarly: {
      relay: { attack: 'You relayed attack instead of waiting.', retreat: 'You relayed retreat instead of waiting.' },
      decide: { attack: 'You attacked instead of waiting.', retreat: 'You retreated instead of waiting.' },
    },
    violations: {
      agreement: 'The loyal armies split.',
      validity: 'A loyal commander’s order was not followed.',
      termination: 'A loyal army never got a decision.',
    },
    youWon: 'You won as the traitor!',
    traitorWon: 'The traitor won.',
    assumptionBroken: 'An assumption of the algorithm was broken.',
    remedies: {
      'enough-generals': 'The rules cannot prevent this. It takes **four generals** to outvote one traitor.',
      'one-traitor': 'The rules cannot prevent this. Two traitors take **a second relay step**.',
      synchrony: 'The rules cannot prevent this. They need **every loyal message on time**.',
    },
    waited: 'You waited.',
    guessed: 'You guessed who lied.',
    lied: 'You planned your lies.',
    setThreshold: (votes: number): string => `You set the votes needed to attack to ${votes}.`,
    split: 'The loyal armies split, and the traitor won.',
    disobeyed: 'A loyal commander’s order was not followed, and the traitor won.',
    neverDecided: 'Your army never got a decision.',
    sound: 'That is what the algorithm asks of you.',
    delayed: 'You already knew enough to act.',
    lostAnyway: 'That breaks the rule. The traitor won this battle, although the cause was traced to something else.',
    harmless: 'That breaks a rule on which the other generals rely.',
    risked: 'That could have split the loyal armies.',
    wrongAmongThree: 'That breaks the rule, although among three generals a traitor can win anyway.',
    imagined: (traitor: string): string => `An imagined battle, with ${traitor} as the traitor`,
    risks: {
      'late-relay':
        '**Relay retreat after the deadline.** A traitor can time its order so that your relay reaches only some in time.',
      'early-relay': '**Wait for the order** or its deadline. A wrong guess is a second lie, which a traitor can use.',
      'early-decision': '**Wait for the vote that is due.** It can send the other armies the other way.',
      'second-liar':
        '**Relay only what you received.** Otherwise you are a second liar, and the traitor can use your vote.',
      'other-votes': '**Follow the count.** Otherwise the other armies can go the other way.',
    },
    sawAsTraitor: 'You were **the traitor**.',
    sawAsCommander: 'You were **the commander**.',
    sawOrder: {
      attack: 'Your order was **attack**.',
      retreat: 'Your order was **retreat**.',
      due: '**No order** had arrived yet.',
      missing: 'The order had **missed its deadline**.',
    },
    sawVotes: ({ attacks, total, due }: Tally): string =>
      `You held **${attacks} of ${total}** votes to attack${due === 0 ? '' : `, with ${due} still due`}.`,
    sawSignatures: 'Only the orders with **the commander’s signature** counted.',
    general: (node: string, name: string | undefined): string => (name === undefined ? node : `${node} (${name})`),
    truth: (battle: number, traitors: readonly string[], isCommanderTraitor: boolean): string =>
      traitors.length > 1
        ? `In battle ${battle}, **${formatList(traitors)} were the traitors.**`
        : `In battle ${battle}, the ${isCommanderTraitor ? 'commander' : 'lieutenant'} **${traitors[0]} was the traitor.**`,
    adviceToTraitor: 'Aim for **a close vote**, where one slip splits the armies.',
    adviceToCommander: 'Give **one order** promptly, and follow it yourself.',
    useMajority: (votes: number): string => `**Attack with ${votes} votes**, like every other loyal general.`,
    relayAdvice: {
      attack: '**Relay attack.** Everyone must count the same vote for you.',
      retreat: '**Relay retreat.** Everyone must count the same vote for you.',
      due: '**Wait for the order** or its deadline. A guess may be a second lie.',
      missing: '**Relay retreat**, even if an attack arrives late.',
    },
    decideAdvice: {
      attack: ({ needed }: Tally): string => `**Attack** with ${needed} votes or more, whatever your own order was.`,
      retreat: ({ needed }: Tally): string =>
        `**Retreat** if attack cannot reach ${needed} votes, whatever your own order was.`,
      wait: (_tally: Tally): string => '**Wait** while a vote that is due can still change the result.',
    },
    signedAdvice: {
      attack: '**Attack** if that is the only signed order.',
      retreat: '**Retreat** unless attack is the only signed order.',
      wait: '**Wait**: the other lieutenant may hold a different signed order.',
    },
  },
  cause: {
    symptoms: {
      agreement: {
        symptom: 'The loyal armies split',
        invariant: 'All loyal lieutenants make the same decision, whatever the traitor says.',
      },
      validity: {
        symptom: 'A loyal commander’s order was not followed',
        invariant: 'If the commander is loyal, every loyal general follows its order.',
      },
    },
    mistakes: {
      falseRelay: (m: Mistake) => ({
        legend: relayLegend,
        headline: `Node ${m.node} relayed an order that it never got`,
        sentence: `Node ${m.node} was loyal, but relayed ${m.order}. That made two liars.`,
        evidence: 'The relay differs from the order',
        advice: 'Relay exactly what you received. The others can outvote only one lie.',
      }),
      earlyRelay: (m: Mistake) => ({
        legend: relayLegend,
        headline: `Node ${m.node} relayed a guess`,
        sentence: `Node ${m.node} relayed ${m.order} before its order had arrived. That made two liars.`,
        evidence: 'No order had arrived yet',
        advice: 'Wait for the order or for its deadline before you relay.',
      }),
      earlyDecision: (m: Mistake) => ({
        legend: majorityLegend(m),
        headline: `Node ${m.node} decided too early`,
        sentence: `Node ${m.node} ${did[m.order]} with ${m.attacks} votes to attack and ${m.due} still due.`,
        evidence: 'The result was still open',
        advice: 'Wait while a vote that is due can change the result.',
      }),
      againstMajority: (m: Mistake) => ({
        legend: majorityLegend(m),
        headline: `Node ${m.node} did not follow the votes`,
        sentence: `Node ${m.node} ${did[m.order]} with ${m.attacks} of ${m.total} votes to attack.`,
        evidence: m.order === 'attack' ? `An attack needs ${m.needed} votes` : `${m.needed} votes mean attack`,
        advice: 'Follow the majority, even against your own order. Ties and late votes mean retreat.',
      }),
      signatures: (m: Mistake) => ({
        legend: 'Attack only if that ends up as the one signed order',
        headline: `Node ${m.node} did not follow the signed orders`,
        sentence: `Node ${m.node} ${did[m.order]}, although its signed orders did not call for that.`,
        evidence: 'Only signed orders count',
        advice: 'Wait for the relay, and obey only if you hold exactly one signed order.',
      }),
      ownOrder: (m: Mistake) => ({
        legend: 'A loyal commander, with the flag, follows its own order',
        headline: `Node ${m.node} went against its own order`,
        sentence: `Node ${m.node} commanded, and then ${did[m.order]} against its own order.`,
        evidence: 'It gave the other order',
        advice: 'As the commander, do what you told the others to do.',
      }),
    },
    orders,
    noOrder: { due: 'not yet', missing: 'too late' },
    traitor: 'Traitor',
    order: 'Order',
    relayed: 'Relay',
    forAttack: 'For attack',
    army: 'Army',
    outOf: (count: number, total: number): string => `${count} of ${total}`,
    due: (count: number): string => `${count} due`,
    battleBegins: 'The battle begins',
    traitorLies: 'The traitor lies',
    armiesMove: 'The armies move',
    relays: (node: string): string => `Node ${node} relays`,
    decides: (node: string): string => `Node ${node} decides`,
    isTraitor: (node: string): string => `Node ${node} was the traitor in this battle.`,
    lied: (node: string): string => `Node ${node} was the traitor. Its lies alone could not split the others.`,
    split: (battle: number): string => `In battle ${battle}, one loyal army attacked while another retreated.`,
    disobeyed: (node: string, commander: string): string =>
      `The army of node ${node} did the opposite of what node ${commander} had ordered.`,
  },
  unmask: {
    you: 'you',
    battle: 'Battle',
    wins: 'Wins',
    split: 'split',
    nobodyWon: 'No traitor split the loyal generals.',
    bestTraitors: (names: readonly string[], wins: number): string =>
      `Best ${names.length === 1 ? 'traitor' : 'traitors'}: ${formatList(names)}, with ${wins} ${wins === 1 ? 'win' : 'wins'}.`,
    summary: (battle: number, traitors: readonly string[], isSplit: boolean): string =>
      `In battle ${battle}, ${formatList(traitors)} lied and ${isSplit ? 'won' : 'lost'}.`,
    legend: 'The mask marks the traitor, who wins if the loyal armies split or disobey a loyal commander.',
    accusations: (hits: number, count: number): string => `Your accusations: **${hits} of ${count}** right.`,
    outvoted:
      'Four or more generals who follow the rules outvote one traitor. **Among three, a lie can win**: try “Three generals” next.',
    bound: 'Without signatures, you need **at least 4 generals** to tolerate one traitor, and 7 to tolerate two.',
  },
  limits: {
    three: {
      headline: 'Why can’t three generals tolerate a traitor?',
      titles: { C: 'Lieutenant C lies', B: 'Commander B lies' },
      holds: 'A holds',
      verdicts: { C: 'A must obey B', B: 'A and C obey: split' },
      summary:
        'Two battles. In one, B orders attack and C lies. In the other, B tells A to attack and C to retreat. In both, A holds one attack and one retreat.',
      notes: [
        'A loyal commander must be obeyed, so A attacks on the left. A holds **the same votes on the right**, and attacks there too. C obeys its own order: a split.',
        'A fourth general would break the tie. To outvote f traitors, you need **3f + 1 generals**.',
      ],
    },
    two: {
      headline: 'What if commander B and lieutenant G both lie?',
      titles: { first: 'Relay once', second: 'Relay the relays' },
      relayed: { first: '“B told me…”', second: '“G told me…”' },
      army: 'Army',
      verdicts: { first: 'G’s vote differs: split', second: 'Same vote: all retreat' },
      summary:
        'Seven generals. After one relay step, A and C count attack for G and attack, while D, E and F retreat. After a second, all count retreat for G, and retreat.',
      notes: [
        'An attack needs 4 votes. B’s lies give everyone 3, and **G gives the fourth only to A and C**.',
        'On the right, they compare what G told them. Most heard retreat, so **all count G as retreat**. Two traitors take two relay steps.',
      ],
    },
  },
  closing: {
    algorithm: 'Byzantine agreement',
    origin: 'Lamport, Shostak and Pease (1982) call it OM(1), for oral (unsigned) messages and 1 traitor.',
    terms: [
      { term: 'Byzantine fault', definition: 'A node behaves arbitrarily, and may lie.' },
      { term: 'Equivocation', definition: 'Telling different nodes different things.' },
      {
        term: '3f + 1',
        definition: 'The nodes needed to tolerate f traitors without signatures. PBFT uses as many.',
      },
      { term: 'Synchrony', definition: 'Messages arrive within a known time, so silence can be detected.' },
      { term: 'Digital signature', definition: 'Proof of who said what. A relay can no longer lie.' },
    ],
    exam: {
      question: 'The commander and a lieutenant both equivocate. What do seven generals need?',
      answers: ['Nothing: five outvote two', 'A longer deadline', 'To relay the relays too', 'To attack on a tie'],
      reason:
        'Relays let everyone compare what the commander said. Relaying them does the same for a lieutenant. So f traitors need f relay steps. Textbooks count the order too: f + 1 “rounds” of messages.',
    },
  },
}

export type PlayText = Translation<typeof english>
