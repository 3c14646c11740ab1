import { language } from './language.ts'
import type { Translation } from './language.ts'

/** Text of the tab in which an instructor sets homework, sees the results and imports offline codes. */
export const english = {
  list: 'Homework of this class',
  submittedOf: (submitted: number, all: number) => `${submitted} of ${all} handed in`,
  address: 'The address for your students. They find it on their play page too.',
  qr: 'The address as a QR code',
  lastDay: 'Last day',
  moveDay: 'Move the last day',
  withdraw: {
    button: 'Withdraw this homework',
    sure: 'Its link will stop working, and its codes will be refused. Students who have begun cannot hand in.',
    yes: 'Withdraw it',
    cancel: 'Keep it',
  },
  form: {
    title: 'Set homework',
    lead: 'Each student plays one round alone against bots, as often as they like, and then fills in your worksheets about it.',
    level: 'How much they do',
    sheets: (max: number) => `Worksheets, at most ${max}`,
    done: 'This class has done it before.',
    seedNote: 'All students play with the same seed.',
    set: 'Set it, and show its address',
  },
  results: {
    computing: 'Par is being reckoned: bots play the round 100 times. Leave this tab open until it is here.',
    par: (total: number, low: number, high: number) =>
      `Par is ${total}: what bots earn who play well. From ${low} to ${high} it is luck. Every result here comes from playing the round again.`,
    name: 'Student',
    earned: 'Earned',
    quality: 'Good decisions',
    received: 'Received',
    sheets: 'Worksheets',
    replay: 'Replay',
    level: 'at par',
    below: (by: number) => `(${by} below par)`,
    above: (by: number) => `(${by} above par)`,
    noDecision: 'none asked',
    countOf: (count: number, all: number) => `${count} of ${all}`,
    online: (when: string) => `Online, ${when}`,
    putIn: (when: string) => `By code, imported ${when}`,
    inTime: 'In time',
    firstInTime: (time: string) => `First handed in on time, ${time}`,
    late: (hours: number) => (hours > 48 ? `${Math.ceil(hours / 24)} days late` : `${hours} h late`),
    reportedTime: (when: string) =>
      `Created ${when} by the student's clock. Check your mail to see whether it was on time.`,
    lateSheets: (count: number) => `${count} late`,
    sameAs: (names: string) => `The same round as ${names}`,
    playing: 'Playing it …',
    watch: 'Watch',
    olderVersion: 'Verified on receipt. This version of the game cannot show it.',
    tooLarge: 'This browser does not pass a recording of this size to another tab.',
    noNetwork: 'The replay page comes from the server, which does not answer.',
    nobody: 'Nobody has handed in yet.',
    missing: (names: string) => `Not yet: ${names}`,
  },
  noList: { text: 'Anybody can hand in under any name.', link: 'Add your class list for personal links' },
  codes: {
    title: 'Homework done offline',
    lead: 'A student without a network gets a code in place of handing in, and sends it to you. Paste it here: it then counts like any other homework.',
    label: 'Codes from students who had no network',
    note: 'Paste whole mails or chats, as many as you like, or drop files on this page. Each code finds its homework.',
    check: 'Check and import',
    files: 'Choose files',
    none: 'There is no code in it. A code begins with NSPLIT and ends with TILPSN.',
    tooMuch: (max: number) => `That is too much at once. Import at most ${max} codes at a time.`,
    sum: (filed: number, refused: number, undecided: number, waiting: number) =>
      `Imported: ${filed}. Refused: ${refused}. For you to decide: ${undecided}.${waiting > 0 ? ` Still to play: ${waiting}.` : ''}`,
    nth: (n: number) => `Code ${n}`,
    waits: 'Replaying …',
    holds: (mission: string, earned: number, sheets: number) =>
      `${mission}: earned ${earned}${sheets === 0 ? '' : sheets === 1 ? ', 1 worksheet' : `, ${sheets} worksheets`}.`,
    filed: 'Imported.',
    filedNew: 'Imported. The name is new and unverified.',
    known: 'You have this already.',
    failed: 'Not imported.',
    again: 'Try again',
    refused: 'Refused.',
    refusedOf: (name: string) => `Refused, in the name of ${name}.`,
    namesake: (names: string) => `The name fits ${names}, but anybody can type a name. Check who sent it.`,
    hasOther: (name: string) => `${name} has handed in something else for this homework.`,
    fileFor: (name: string) => `It is from ${name}`,
    replace: (name: string) => `Replace the work of ${name}`,
    somebodyElse: 'It is somebody else',
  },
  refusals: {
    cutOff: {
      beginning:
        'It is truncated: its beginning, NSPLIT, is missing. Mail and chat programs can do that. Ask for the whole code, or for the file.',
      end: 'It is truncated: its end, TILPSN, is missing. Mail and chat programs can do that. Ask for the whole code, or for the file.',
    },
    changed:
      'Characters were changed or are missing: its checksum does not match. Mail and chat programs can do that. Ask for the file.',
    'too-long': 'It is longer than any code can be.',
    'other-exercise': 'It is for homework that this class does not have.',
    'other-version': 'Another version of the game made it. The student has to reload the page and play again.',
    unreadable: 'Its checksum matches, but it is not a valid submission. The homework page did not create it.',
    tooFast: (time: string): string => `At ${time} it has more decisions in one second than the game accepts.`,
    runaway: 'Its decisions cannot be played to an end.',
    impossible: (move: number, time: string) => `Decision ${move}, at ${time}, was not possible:`,
    why: {
      over: 'the round was over.',
      crashed: 'the node was down.',
      'message-gone': 'the message that it answers was not there.',
      'request-gone': 'the client whom it answers was not there.',
      value: 'it has a value that nobody can choose.',
    },
    otherResult: (claimed: number, earned: number) =>
      `Its result does not follow from its decisions: it claims ${claimed}, and they earn ${earned}.`,
    otherRound: 'The round that it claims does not follow from its decisions: replaying them gives a different round.',
  },
}

export const texts: Translation<typeof english> =
  language === 'en' ? english : (await import('./es/homework-tab.ts')).texts
