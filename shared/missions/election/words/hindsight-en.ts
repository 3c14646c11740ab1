import type { Translation } from '../../../i18n/catalogue.ts'

/** Bets, what is said when the fog lifts, and the diaries of bots. */
export const debrief = {
  bets: {
    noYes: ['No', 'Yes'],
    follows: (leader: string): string => `You follow ${leader}. Who leads a majority in 30 s?`,
    who: ['The same node', 'Another node', 'Nobody'],
    leaderless: 'You hear no leader. Does any node believe that it leads?',
    stands: 'You are a candidate. Will you lead in 15 s?',
    leads: 'You lead. Does another node believe that it leads?',
    term: (term: number): string => `You are in term ${term}. Is any node in a higher term?`,
  },
  did: {
    redirectBlind: (node: string): string =>
      `You knew no other leader. You sent a client to ${node} instead of waiting.`,
    timeout: (time: string): string => `You set your timeout to ${time}.`,
    stampLeased: (time: string): string => `You stamped with ${time} of your lease left.`,
    stampUnleased: 'You stamped without a lease.',
    stampFollower: 'You stamped, but you were not the leader.',
    redirect: (node: string): string => `You sent a client to ${node}.`,
    standEarly: (time: string): string => `You started an election only ${time} after you heard a leader.`,
    stand: (term: number, time: string): string => `You started term ${term} after waiting ${time}.`,
    lead: (term: number, votes: number, nodes: number): string =>
      `You led term ${term} with the votes of ${votes} of ${nodes} nodes.`,
    grant: (node: string, term: number): string => `You voted for ${node} in term ${term}.`,
    grantEarly: (node: string, time: string): string => `You voted for ${node} only ${time} after you heard a leader.`,
    deny: (node: string, term: number): string => `You denied ${node} your vote in term ${term}.`,
  },
  believed: {
    elected: 'You were elected.',
    led: 'You believed that you led.',
    followed: (node: string): string => `You followed ${node}.`,
  },
  was: {
    sooner: (count: number): string => `Peers with a shorter one: ${count}. The shortest timeout starts the election.`,
    lease: 'For all you knew, a lease could still run.',
    stale: (node: string): string => `${node} still believed that it led.`,
    led: (node: string, term: number): string => `${node} led term ${term}.`,
    ledInVain: (node: string): string => `${node} still led, but reached no majority.`,
    nobody: 'Nobody led.',
    nobodyElse: 'No other node led.',
    soDid: (node: string): string => `So did ${node}.`,
    replaced: (node: string): string => `${node} had replaced it.`,
    voted: (node: string): string => `Your vote had gone to ${node} already.`,
    over: (term: number): string => `You were in term ${term} already.`,
    highest: (term: number): string => `The highest term was ${term}.`,
    leader: (term: number): string => `It led term ${term}.`,
    candidate: (term: number): string => `It was a candidate in term ${term}.`,
    follower: (term: number): string => `It was in term ${term}.`,
  },
  botLog: {
    lead: (votes: number, nodes: number): string => `${votes} of ${nodes} nodes voted for me. I lead.`,
    vote: (node: string, term: number, isOnDisk: boolean): string =>
      `I vote for ${node} in term ${term}. I keep that ${isOnDisk ? 'on my disk' : 'in my memory'}.`,
    voteAgain: (node: string, term: number, before: string): string =>
      `I voted for ${before} in term ${term}. Now ${node} gets my vote too.`,
    stamp: (isLeased: boolean): string => `${isLeased ? 'My lease runs' : 'I have no lease'}. I stamp a parcel.`,
    redirect: (node: string): string => `I do not lead. I send a client to ${node}.`,
    deaf: (heard: number, term: number): string => `I heard of term ${heard}. I lead term ${term}.`,
  },
}

export type DebriefWords = Translation<typeof debrief>
