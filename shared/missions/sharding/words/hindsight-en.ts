import type { Translation } from '../../../i18n/catalogue.ts'

export const rangeCount = (count: number): string => (count === 1 ? '1 range' : `${count} ranges`)
const waited = (count: number): string => (count === 0 ? 'nobody waited' : `${count} waited`)
const had = (taken: number): string => (taken === 0 ? 'never had it' : `had epoch ${taken}`)

/** Bets, what is said when the fog lifts, and the diaries of bots. */
export const debrief = {
  bets: {
    noYes: ['No', 'Yes'],
    arrived: (peer: string, range: number): string => `Has ${peer} taken range ${range} over yet?`,
    line: (peer: string): string => `How many clients wait at the desk of ${peer}?`,
    howMany: ['None', '1 or 2', 'More'],
    map: 'Is your map right about all ten ranges?',
  },
  did: {
    gave: (range: number, to: string, waiting: number): string =>
      `You gave range ${range} to ${to} while ${waited(waiting)} at your desk.`,
    offered: (to: string): string => `You offered help to ${to}.`,
    take: (range: number, epoch: number, taken: number): string =>
      `You took range ${range} over in epoch ${epoch}. You ${had(taken)}.`,
    confirm: (range: number, epoch: number, taken: number): string =>
      `You only said “have” to range ${range} in epoch ${epoch}. You ${had(taken)}.`,
    servedOn: (range: number): string => `You went on serving range ${range} after it had left.`,
  },
  believed: {
    serves: (range: number): string => `You served range ${range}.`,
    owner: (range: number, owner: string): string => `Your map had range ${range} at ${owner}.`,
    gave: (range: number, to: string): string => `You sent range ${range} to ${to}.`,
    calm: 'Nobody waited at your desk.',
    line: (count: number): string => `${count} waited at your desk.`,
    hotSpot: (count: number): string => `${count} waited for your only range.`,
  },
  was: {
    down: (node: string): string => `${node} was not running.`,
    desk: (node: string, waiting: number, ranges: number, onMap: number): string =>
      `${node} owned ${rangeCount(ranges)}${onMap === ranges ? '' : ` (your map said ${onMap})`}, and ${waited(waiting)} there.`,
    onlyOne: (to: string): string => `It was your only range: the work only moved to ${to}.`,
    hotSpot: (to: string): string => `It was your only range: the line only moved to ${to}.`,
    hot: (to: string): string => `It was hot, and took its line to ${to}. Give a cool one.`,
    later: (to: string): string =>
      `Nobody waited for that range, so your line stayed. ${to} had room for later clients.`,
    neededMore: 'It needed a copy or a split.',
    line: (node: string, count: number): string => `At ${node}, ${waited(count)}.`,
    free: (node: string): string => `The desk of ${node} was free.`,
    unserved: 'It was the newest copy.',
    oldCopy: 'It was an old copy, without the writes since then.',
    servedToo: (node: string): string => `${node} served it too.`,
    notYet: (node: string): string => `${node} did not have it yet.`,
    onNoDisk: 'It was on no disk.',
    heldBy: (node: string): string => `${node} had it.`,
    mapRight: 'No range was with another owner.',
    moved: (range: number, believed: string, holder: string): string =>
      `Range ${range} was at ${holder}, not at ${believed}.`,
    holds: (ranges: number, waiting: number): string => `It had ${rangeCount(ranges)}; ${waited(waiting)}.`,
  },
  botLog: {
    give: (range: number, to: string): string => `I give range ${range} to ${to}.`,
    serveOn: (range: number): string => `Range ${range} is on its way. I serve it meanwhile.`,
    forget: (range: number, hasArrived: boolean): string =>
      `Range ${range} ${hasArrived ? 'has arrived' : 'is sent'}. I throw my copy away.`,
    take: (range: number, epoch: number, taken: number): string =>
      `Range ${range} comes in epoch ${epoch}. I ${had(taken)}. I take it over.`,
    confirm: (range: number, epoch: number, taken: number): string =>
      `Range ${range} comes in epoch ${epoch}. I ${had(taken)}. I only say “have”.`,
    keeps: (ranges: number): string => `My line is long. I keep my ${ranges} ranges.`,
  },
}

export type DebriefWords = Translation<typeof debrief>
