import type { MissionAnswers } from './mission-questions.ts'

export const answers: MissionAnswers = {
  heartbeat: [
    null,
    {
      option: 3,
      why: 'All that reaches you is silence. A crashed node, a slow node and a cut link give the same silence.',
    },
    {
      option: 0,
      why: 'The heartbeats waited in its inbox. It reads them first, so each peer that beats is fresh again before a timer is looked at.',
    },
    {
      option: 2,
      why: 'While a silence lasts, a crash looks like a slow node or a cut link. Only what comes later tells them apart.',
    },
    null,
    {
      option: 0,
      why: 'A shorter timeout ends sooner in every silence: in that of a dead node, and in that of a slow one.',
    },
    null,
  ],
  election: [
    {
      option: 1,
      why: 'No message crosses the partition. Without acknowledgements from a majority, the lease expires on the leader’s own clock.',
    },
    null,
    {
      option: 1,
      why: 'Its clock kept running during the pause. If it checks its lease before it serves a request, it sees that the lease has expired.',
    },
    null,
    null,
    {
      option: 0,
      why: 'With a shorter timeout, a late heartbeat looks like a crashed leader. A term still cannot have two leaders, because each node votes once.',
    },
    null,
  ],
  'quorum-store': [
    {
      option: 2,
      why: 'Each acknowledged write is on three copies, so one of them outlives the loss of two. The three that are left are still a quorum.',
    },
    {
      option: 3,
      why: 'It cannot reach a quorum, so its newest copy may be old. To fail or to wait breaks no promise.',
    },
    { option: 1, why: 'A write is acknowledged only when a quorum has it on disk. Before that, nothing was promised.' },
    null,
    {
      option: 0,
      why: 'The few copies that have it can fail, or be missed by a read. The client was told that it is safe.',
    },
    null,
    { option: 1, why: 'What was written but not synced is still in memory. Only what was synced is on the disk.' },
  ],
  'logical-clocks': [
    { option: 2, why: 'Neither knew of the other, so neither happened before the other. They are concurrent.' },
    { option: 0, why: 'Each side gets the operations of the other, and all nodes sort them by the same rule.' },
    {
      option: 0,
      why: 'If neither vector is at least as high as the other in every place, the two are concurrent. One number cannot show that.',
    },
    null,
    null,
    null,
  ],
  cap: [
    { option: 0, why: 'CAP asks only during a partition. With a whole network a node can be sure and still answer.' },
    { option: 2, why: 'A sure balance needs news from every node. The other side may have paid since the cut.' },
    {
      option: 2,
      why: 'Each list has one writer, so no two copies conflict. The nodes keep the longer copy of each list.',
    },
    null,
    {
      option: 0,
      why: 'A node pays only from its own part of the money. All parts together are never more than the account holds.',
    },
    {
      option: 1,
      why: '“Sure” needs an answer from every node. A cut keeps that from both sides, for as long as it lasts.',
    },
    { option: 0, why: 'Both sides took posts without asking anybody, and merged them after the cut.' },
    { option: 0, why: 'Both say no to a client, so that they need not risk a promise.' },
    {
      option: 0,
      why: 'During a cut each side shows only what has reached it. Nothing is lost, and no reply comes before its post.',
    },
  ],
  lease: [
    {
      option: 1,
      why: 'Silence does not tell a dead holder from a slow one. But a good holder stops by itself when its lease is over.',
    },
    {
      option: 2,
      why: 'The write has left the holder, and never passes the lock. Only the file sees it, with a token that is too low.',
    },
    {
      option: 0,
      why: 'The ask left before the lock began to count. So the lease of the worker ends first, whatever the two clocks show.',
    },
    {
      option: 1,
      why: 'A write may leave in the last second of any lease, and pauses and delays have no limit. A long lease only makes all wait longer.',
    },
    {
      option: 1,
      why: 'The holder of 8 builds on what it has read. Its write would wipe out the add of 7, which was told “done”.',
    },
    {
      option: 1,
      why: 'The file lets only the newest holder in, so no add is lost. The token gives safety; the lease saves work.',
    },
  ],
  'exactly-once': [
    {
      option: 2,
      why: 'The charge may be lost, or still on its way, or booked with its answer lost. All three are the same silence.',
    },
    {
      option: 2,
      why: 'A longer line only makes the wait longer, and sooner tries add work. The senders must slow down: backpressure.',
    },
    {
      option: 1,
      why: 'A crash empties the memory. If the booking outlives it and its key does not, a retry is booked again.',
    },
    { option: 1, why: 'The till stops only after one has arrived. If an answer is lost, the charge arrives again.' },
    {
      option: 2,
      why: 'The key must be the same for every try of one purchase, at any till, and different for the next purchase.',
    },
    { option: 1, why: 'After many failures it sends nothing for a while, so the bank can work off its line.' },
    {
      option: 2,
      why: 'A message may be sent twice and arrive twice. Only the effect that checks the number happens once.',
    },
    {
      option: 1,
      why: 'To put the same thing into a set twice changes nothing: it is idempotent. A payment is not, so a key must make it so.',
    },
  ],
  'replicated-log': [
    {
      option: 2,
      why: 'A log has no holes, and an entry has one place. After your no the leader goes back and sends entry 4 too.',
    },
    { option: 1, why: 'Only a minority had them, so they were never committed. The log of the new leader wins.' },
    {
      option: 1,
      why: 'A high term only shows that it tried often. A leader must have every committed entry, so its log must not be behind yours.',
    },
    {
      option: 2,
      why: 'They are on a majority of disks, and a majority elects the next leader. When its first entry is committed, all before it are again.',
    },
    {
      option: 2,
      why: 'A client is answered only after the commit. Its request may have been done elsewhere or not at all: it cannot know.',
    },
    { option: 1, why: 'The last term counts first. Length decides only between logs that end in the same term.' },
    {
      option: 1,
      why: 'A node whose log ends in term 3 could still be elected and cut it off. Once a majority has an entry of term 4, it cannot.',
    },
    {
      option: 1,
      why: 'A leader that is cut off does not know that another has written since. A committed entry proves that it still led.',
    },
  ],
  'latency-budget': [
    {
      option: 2,
      why: 'A page needs three desks. All three are open in 7/8 × 7/8 × 7/8 of the cases: about two in three.',
    },
    {
      option: 1,
      why: 'At once doubles the work, and at the end it is too late. After the usual wait only the few slow parts are asked twice.',
    },
    {
      option: 1,
      why: 'One late part makes the page late, so the three small chances nearly add up. Each part gets a third.',
    },
    { option: 1, why: 'Every copy does the work, and the late answers are thrown away.' },
    { option: 0, why: 'Both tell the sender that the line is full, so that it does not grow: backpressure.' },
    {
      option: 1,
      why: 'It opens only after failures. The first pages wait, and those after them do not ask that peer.',
    },
    { option: 1, why: 'A page is still of use without its picture. A page with a gap must not look whole.' },
  ],
  paxos: [
    {
      option: 2,
      why: 'The proposer of 23 counts on your report. If you accepted 14 now, north could be chosen without its knowing.',
    },
    {
      option: 2,
      why: 'Only the highest number counts. If south had been chosen with number 14, the proposal with number 22 would have been south too.',
    },
    {
      option: 1,
      why: 'Safety never rests on time. But nothing makes a duel end: random rests or one leader only make that likely.',
    },
    {
      option: 1,
      why: 'That node and the two silent ones are a majority. You cannot tell whether they all accepted south, so you act as if they had.',
    },
    {
      option: 1,
      why: 'The last acceptor of that majority writes it to disk. From then on it is chosen, though no node knows it yet.',
    },
    {
      option: 0,
      why: 'The majority that promised 35 shares a node with the one that chose. And every proposal between the two was north, for the same reason.',
    },
    {
      option: 1,
      why: 'A leader only keeps duels away. Numbers and majorities keep the choice safe with any number of proposers.',
    },
  ],
  sharding: [
    {
      option: 1,
      why: 'The hot range would make its next owner just as busy, and many wait while it moves. Giving away a cool one makes room for it.',
    },
    {
      option: 1,
      why: 'It comes again because your answer was lost or late. To take it over again would put old values over new ones.',
    },
    { option: 1, why: 'They are safe on its disk, but there is no copy. Splitting gives room, not safety.' },
    { option: 0, why: 'Any copy can answer a read, but every copy must do every write.' },
    { option: 0, why: 'While a range travels, nobody serves it. Only those who want its keys notice.' },
    { option: 0, why: 'An old owner may not know that it was replaced. Its lower epoch gives it away.' },
    { option: 1, why: 'A hash spreads different keys. One key always has the same hash, and so the same nodes.' },
  ],
}
