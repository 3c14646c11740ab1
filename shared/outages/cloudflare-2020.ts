// A follower that cannot reach the leader starts elections, whose higher terms depose a leader that the others hear.

import { defineOutage } from './outage.ts'

export const cloudflare2020 = defineOutage({
  id: 'cloudflare-2020',
  name: 'Cloudflare 2020',
  source: 'https://blog.cloudflare.com/a-byzantine-failure-in-the-real-world/',
  missionId: 'replicated-log',
  nodes: 5,
  steps: [
    {
      do: 'fault',
      atMs: 20_000,
      when: { kind: 'leader', forMs: 5_000 },
      type: 'link',
      params: { from: ['leader'], to: ['any-other'] },
      durationMs: 90_000,
    },
  ],
  before: {},
  cured: { chosen: { preVote: 1 } },
  seed: 1,
  isForClass: true,
})
