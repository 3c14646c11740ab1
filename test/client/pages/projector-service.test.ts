import { describe, expect, test } from 'vitest'
import { describeStreak, scaleTickets } from '#client/pages/projector/class-service.tsx'
import { texts } from '#text/projector'

const t = texts.service

describe('describeStreak', () => {
  test.each([
    ['says that the first streak has no record to beat', 7, 0, false, 7, t.noRecord],
    ['shows the streak against the record', 72, 93, false, 72, t.recordToBeat({ record: 93 })],
    ['does not call a tie a new record', 93, 93, false, 93, t.recordToBeat({ record: 93 })],
    ['says that the running streak is the record', 94, 93, false, 94, t.newRecord({ record: 93 })],
    ['makes the record the large number in a large class', 4, 93, true, 93, t.isRecord({ length: 4 })],
    ['lets that number grow with a streak that has passed it', 94, 93, true, 94, t.newRecord({ record: 93 })],
  ])('%s', (_title, length, record, isLargeClass, count, note) =>
    expect(describeStreak({ length, record, harmCount: 1, lastViolated: null }, isLargeClass)).toEqual({ count, note }),
  )
})

describe('scaleTickets', () => {
  test.each([
    ['draws none before the first client', 0, 0, { clientsEach: 1, all: 0, filled: 0 }],
    ['draws one for each of up to 100 clients', 72, 100, { clientsEach: 1, all: 100, filled: 72 }],
    ['leaves the last one empty below the record', 998, 999, { clientsEach: 10, all: 100, filled: 99 }],
    ['fills all at the record', 101, 101, { clientsEach: 2, all: 51, filled: 51 }],
  ])('%s', (_title, count, total, tickets) => expect(scaleTickets(count, total)).toEqual(tickets))
})
