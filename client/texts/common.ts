import { language } from './language.ts'
import type { Translation } from './language.ts'
import type { SimVersions } from '#shared/recording/format.ts'

const timesText = (times: number): string => (times === 1 ? 'once' : times === 2 ? 'twice' : `${times} times`)

/** Text that several pages share: components and the connection to the server. */
export const english = {
  onDisk: 'on disk',
  inMemory: 'in memory',
  clustersOf: (some: number, all: number): string => `${some} of ${all} clusters:`,
  starRule: 'One star for serving clients, a second for violating no invariant, a third for making no wrong move.',
  otherSimVersion: ({ recorded, current }: SimVersions): string =>
    `This round was recorded with simulation version ${recorded}. This Netsplit has version ${current} and cannot replay it.`,
  /** Why the server cannot show a round. */
  loadState: {
    reading: 'Loading the round from its recording.',
    'no-room':
      'The server has too little memory to load this round now. Nothing is lost: it loads when memory is free, and has a replay once it is ended.',
    unreadable: 'This version of Netsplit cannot compute the results of this round. Its replay is still available.',
  },
  /** Help levels, named by what the student still does. */
  levels: { L0: 'L0 Manual', L1: 'L1 Messages', L2: 'L2 Decisions', L3: 'L3 Numbers' },
  /** The status of an invariant. */
  invariantStatus: {
    kept: (times: number): string => `held ${timesText(times)}`,
    broken: (times: number): string => `violated ${timesText(times)}`,
    due: 'not due yet',
    dueIn: (time: string): string => `due in ${time}`,
    untried: 'not exercised',
  },
  untilHealed: 'until healed',
  stop: (title: string): string => `Stop: ${title}`,
  network: {
    fine: 'Your network is fine',
    slow: 'Your network is slow',
    gone: 'Your network is gone',
    blocked: 'Your network blocks the game',
  },
  met: 'met',
  missed: 'missed',
  atMost: (value: string): string => `at most ${value}`,
  atLeast: (value: string): string => `at least ${value}`,
  codeFor: (text: string): string => `Code for ${text}`,
  timeline: 'Timeline',
  andMore: (label: string, more: number): string => `${label}, and ${more} more`,
  missing: {
    title: 'Page not found.',
    note: 'Check the address. To join a class, type its code of six letters and digits on the start page.',
    start: 'To the start page',
  },
  close: 'Close',
  copyLink: { copy: 'Copy', copied: 'Copied.', select: 'Selected. Press Ctrl+C.' },
  /** Text for the list of classes whose keys this browser has saved. */
  signOut: {
    label: 'Sign out',
    title: 'Sign out of this browser?',
    effect: 'This removes the names, keys and work of all classes from this browser. What was handed in is kept.',
    wayBack: 'To come back, you need a personal link from your instructor.',
    unsentWork: 'Some work or notes exist only in this browser, and will be lost. Hand them in or save them first.',
    unsavedLink: (title: string): string =>
      `Save your instructor link for ${title} first. Without it you lose the class and its grades.`,
    history: 'If you opened a private link here, also delete it from the browser’s history.',
    anyway: 'Sign out anyway',
    cancel: 'Stay signed in',
    done: 'You are signed out.',
    signInNote: 'Shared computer? Sign out when you finish, and delete your link from the browser’s history.',
  },
  storageUnavailable:
    'This browser cannot store data: are cookies blocked? The key of your class is lost when you close this tab, so save your instructor link. Reports will have no names.',
  savedClasses: 'Opened in this browser',
  rounds: {
    round: (n: number): string => `Round ${n}`,
    replay: 'Replay',
    report: 'Report',
    replayOf: (cluster: string, n: number): string => `Replay of ${cluster}, round ${n}`,
    reportOf: (cluster: string, n: number): string => `Report on ${cluster}, round ${n}`,
    silent: 'The list of rounds could not be loaded.',
    again: 'Try again',
    deleted: 'This class and its rounds were deleted.',
  },
  stage: {
    cluster: 'The cluster',
    asList: (label: string): string => `${label}, as a list`,
    failed: 'The picture did not load. The list below says the same. Reload the page to try again.',
    own: (node: string): string => `${node}, you`,
    bot: 'bot',
    leads: 'leads',
    cut: 'partition',
    unknown: 'greyed out: not known',
    states: { silent: 'never heard', idle: 'idle', suspected: 'suspected', crashed: 'crashed', paused: 'paused' },
    quorum: (count: number, hasQuorum: boolean): string => {
      if (count === 1) return hasQuorum ? 'This node is a quorum' : 'This node has no quorum'
      const subject = `These ${['two', 'three', 'four', 'five', 'six'][count - 2]}`
      return hasQuorum ? `${subject} still have a quorum` : `${subject} have no quorum`
    },
    describePartition: (one: string, other: string, oneWay: boolean): string =>
      `Partition: ${one} ${oneWay ? 'to' : 'from'} ${other}`,
  },
  /** Why a page cannot reconnect, and connection errors. */
  link: {
    noClass: 'No class has this code. Check the projector.',
    replaced: 'This seat was opened in another tab, and is played there now.',
    removed: 'Your instructor removed you from this class.',
    ended: 'The class is over.',
    refused: 'The class did not let you in.',
    noAnswer: 'The server does not answer.',
    noAnswerTry: 'The server does not answer. Check your network, then try again.',
    tooMuch: 'Your connection is congested. Nothing was sent.',
    left: 'You left the class.',
  },
  proxy: {
    changesInstructor: (own: string, receivedHost: string): string =>
      `A proxy changes the address ${own} to ${receivedHost}, so the server refuses this page. Ask whoever runs the server to pass the Host header on unchanged.`,
    noServer: (status: number): string =>
      `A proxy answers (${status}), but the server behind it does not. If this lasts, tell whoever runs the server.`,
    inItsPlace: (status: number): string =>
      `A proxy or a filter answers in place of the server (${status}). Log in to the network, or ask whoever runs it.`,
  },
  /** Shown when pages load but the WebSocket is blocked. */
  blocked: {
    title: 'This network blocks the game.',
    why: 'Pages arrive from the server, but the WebSocket connection that the game needs does not open. A proxy or a filter stops it. If this laptop uses a VPN, switch it off first.',
    ask: {
      student: 'If that does not help, show this to your instructor, or to whoever runs the network:',
      instructor: 'If that does not help, forward this to whoever runs the network:',
    },
    request: (hostname: string): string => `Please allow WebSocket connections to ${hostname}.`,
    waits: 'Leave this page open. It connects as soon as it can.',
    test: 'Test this laptop',
    short: (hostname: string): string =>
      `This network blocks the game. Ask whoever runs it to allow WebSocket connections to ${hostname}. This page tries again by itself.`,
  },
}

export const texts: Translation<typeof english> = language === 'en' ? english : (await import('./es/common.ts')).texts

/** Explains why the server cannot show a round. */
export const describeLoadState = (state: keyof typeof texts.loadState, simVersions?: SimVersions): string =>
  simVersions === undefined ? texts.loadState[state] : texts.otherSimVersion(simVersions)
