import type { Translation } from '../../../i18n/catalogue.ts'
import type { Message, Report } from '../types.ts'

/** All that is said of the start positions, in English. No brief tells what its position is a trap for. */

type Line = { atMs: number; cue: string }

export const english = {
  twoGates: {
    told: {
      title: 'Two gates are reported',
      brief:
        'Others have tried to choose the gate of flight 1 already. Nobody knows how far they got. Now a client asks A, and A cannot reach everybody. If you are A: get promises from a majority, read what they report, and propose a gate. Everybody else: promise and accept by the rules. A flight must never have two gates.',
      runbook: [
        {
          atMs: 0,
          cue: 'A hears south twice and west once. Its client wants north. Do not help: each choice teaches.',
        },
        { atMs: 45_000, cue: 'D and E are back. Ask what their disks held all the time.' },
      ] as Line[],
    },
    closing: {
      legend: 'The disks at the start. 1: the promise. 2: what was accepted.',
      question: 'Two promises report south #12, and one reports west #15. Which gate may A propose?',
      answer:
        'Only west: the highest number counts, not the most reports. C, D and E had chosen west, and A heard only C. South was not chosen, or 15 would have been south too.',
    },
  },
  lateMessage: {
    told: {
      title: 'A crash between two rivals',
      brief:
        'D and E both have a client for flight 1. They cannot hear each other, and each needs A for a majority. If you are A: answer their letters by the rules. Letters may be late, and you may crash. A crash empties your memory, but not your disk. A flight must never have two gates.',
      runbook: [
        { atMs: 0, cue: 'A promises 14 to D, then 15 to E. The proposal of D is held back.' },
        { atMs: 20_000, cue: 'A crashes. When it is back, the old proposal arrives. Ask what A still knows.' },
      ] as Line[],
    },
    closing: {
      legend: 'The disks that the plan leads to. 1: the promise. 2: what was accepted.',
      question: 'A is back from a crash, and has accepted nothing. May it accept north #14?',
      answer:
        'No: its promise of 15 is on its disk. E trusted that promise, and proposed west. If A accepts, north is chosen. But west has the higher number, so a later try can choose west too.',
    },
  },
  ending: {
    cell: (accepted: Report): string => (accepted === null ? '–' : `${accepted.gate}\u00a0#${accepted.number}`),
    lost: 'Struck out: another gate took its place.',
    key: (message: Message, time: string): string =>
      'gate' in message
        ? `A ${message.kind === 'accept' ? 'proposed' : 'accepted'} ${message.gate} at ${time}.`
        : `A said no at ${time}.`,
    verdicts: {
      two: 'Flight 1 got two gates.',
      lucky: 'A rule was broken. By luck flight 1 got no second gate.',
      kept: 'All kept the rules, and flight 1 got no second gate.',
      open: 'The round ended before A decided.',
    },
  },
}

/** The same in any language. */
export type PositionWords = Translation<typeof english>
