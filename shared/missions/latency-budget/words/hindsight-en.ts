import type { Translation } from '../../../i18n/catalogue.ts'
import type { Part } from '../types.ts'
import { theParts } from './parts-en.ts'

/** Bets, what is said when the fog lifts, and the diaries of bots. */
export const debrief = {
  bets: {
    noYes: ['No', 'Yes'],
    closed: (peer: string): string => `Is the desk of ${peer} closed now?`,
    line: (count: number): string => `Does any peer have ${count} or more in its line now?`,
  },
  did: {
    whole: (page: number, time: string): string => `You called page ${page} whole after ${time}.`,
    degraded: (page: number, time: string): string => `You gave page ${page} in part after ${time}.`,
    hedged: (page: number, time: string): string => `You asked the other peer for page ${page} after ${time}.`,
    askedBoth: (page: number): string => `You asked twice for every part of page ${page}.`,
    busy: (count: number): string => `You said “busy” with ${count} in your line.`,
    took: (count: number): string => `You took one more with ${count} in your line.`,
  },
  believed: {
    whole: (page: number): string => `You called page ${page} whole.`,
    thereIsTime: (page: number): string => `You kept page ${page} back.`,
    roomForAll: 'You turned nobody away.',
    twice: 'You asked twice, to be quick.',
    waited: (time: string, peer: string): string => `You waited ${time} for ${peer}.`,
    askedToo: (peer: string, time: string): string => `After ${time} you asked ${peer} too.`,
    tuned: (before: string, now: string): string => `You cut the wait from ${before} to ${now}.`,
  },
  was: {
    leftSooner: (peer: string): string => `So you left ${peer}’s closed desk sooner.`,
    sooner: (time: string): string => `Par is ${time} quicker.`,
    whole: 'It had all three parts.',
    lacked: (parts: readonly Part[]): string => `It lacked ${theParts(parts)}.`,
    left: 'Its client could not wait any longer.',
    leftWhole: 'It was whole, and its client was leaving.',
    down: (peer: string): string => `${peer} was not running.`,
    closed: (peer: string): string => `The desk of ${peer} was closed.`,
    open: (peer: string, count: number): string => `The desk of ${peer} was open, with ${count} in line.`,
    place: (peer: string, place: number): string => `You were number ${place} in the line of ${peer}.`,
    notInLine: (peer: string): string => `${peer} did not have you in its line.`,
    nobodyOwed: 'Nobody was working on it.',
    others: (count: number): string => `Asks of others that waited in the lines: ${count}.`,
    longest: (count: number): string => `The longest line had ${count}.`,
    ownLine: (count: number): string => `So ${count} were stuck in your line.`,
    ownOpen: 'Your desk was open.',
    stillClosed: (time: string): string => `Your desk stayed closed for ${time} more.`,
    desk: (isClosed: boolean, count: number): string =>
      `Its desk was ${isClosed ? 'closed' : 'open'}, ${count} in line.`,
  },
  botLog: {
    asks: (count: number): string => `A client wants a page. I send ${count} asks.`,
    hedges: (time: string): string => `A client has waited ${time}. I ask the other peer.`,
    waits: (time: string): string => `A client has waited ${time}. I wait on.`,
    degrades: (time: string): string => `A client has waited ${time}. I answer in part.`,
    whole: (count: number): string => `I have ${count} of 3 parts. I say “whole”.`,
    takes: (count: number): string => `My line has ${count}. I take one more.`,
    busy: (count: number): string => `My line has ${count}. I say “busy”.`,
  },
}

export type DebriefWords = Translation<typeof debrief>
