import type { Translation } from '../../../i18n/catalogue.ts'

/** Bets, what is said when the fog lifts, and the diaries of bots. */
export const debrief = {
  bets: {
    noYes: ['No', 'Yes'],
    reach: (needed: number): string => `You need ${needed} copies. Can you reach so many, with your own?`,
    newer: (key: string, version: number): string =>
      `Your copy of ${key} has version ${version}. Does any node have a higher one?`,
    disks: (key: string, version: number): string =>
      `How many disks have version ${version} of ${key}, or a higher one?`,
    howMany: ['Half at most', 'Most', 'All'],
  },
  did: {
    quorum: (read: number, write: number, nodes: number): string =>
      `You set R ${read} and W ${write}, for ${nodes} copies.`,
    read: (key: string, count: string): string => `You answered a read of ${key} with ${count}.`,
    readUnsafe: (key: string, holders: number, needed: number): string =>
      `You answered a read of ${key} that you knew on only ${holders} of ${needed} needed disks.`,
    store: (key: string, count: string): string => `You chose a version for ${key} with ${count}.`,
    writeBack: (key: string, count: string): string => `You wrote ${key} back with ${count}.`,
    byClock: (key: string): string => `You used your clock as the version of ${key}.`,
    stored: (key: string, count: string): string => `You said “${key} is stored” with ${count}.`,
    failed: (time: string): string => `You said “failed” after ${time}.`,
    copies: (count: number, needed: number): string =>
      count < needed ? `${count} of ${needed} needed copies` : `${count} ${count === 1 ? 'copy' : 'copies'}`,
  },
  believed: {
    copy: (key: string, version: number): string => `You had version ${version} of ${key}.`,
  },
  was: {
    overlap: 'Every read meets every write.',
    noOverlap: 'A read can miss a write.',
    newest: 'No node had a newer one.',
    newer: (node: string, version: number): string => `${node} had a newer one, version ${version}.`,
    ahead: (node: string, version: number): string => `${node} had version ${version}.`,
    highest: (version: number): string => `The highest version was ${version}.`,
    disks: (count: number, nodes: number): string => `${count} of ${nodes} disks had it, or a newer one.`,
    reach: (count: number, nodes: number): string => `You could reach ${count} of ${nodes} copies.`,
    holds: (key: string, version: number): string => `It had version ${version} of ${key}.`,
  },
  botLog: {
    store: (version: number): string => `The newest version is ${version}. I store the next one.`,
    byClock: (version: number): string => `My clock shows ${version}. I store that version.`,
    read: (holders: number, nodes: number): string =>
      `I know the newest value on ${holders} of ${nodes} disks. I answer with it.`,
    ack: (isOnDisk: boolean): string => `A new value is ${isOnDisk ? 'on my disk' : 'in my memory'}. I say “stored”.`,
  },
}

export type DebriefWords = Translation<typeof debrief>
