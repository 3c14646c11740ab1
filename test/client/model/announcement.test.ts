import { describe, expect, test } from 'vitest'
import { announcementKey } from '#client/model/announcement.ts'

describe('announcementKey', () => {
  test.each([
    ['C has been silent for 9 s.', 'C has been silent for 10 s.'],
    ['Your timer is at 46 of 60 s.', 'Your timer is at 47 of 60 s.'],
    ['Quedan **2,5** s.', 'Quedan **2** s.'],
  ])('stays the same from "%s" to "%s"', (before, after) =>
    expect(announcementKey(after)).toBe(announcementKey(before)),
  )

  test.each([
    ['0 of 3 parts after 7 s.', '1 of 3 parts after 7 s.'],
    ['You own 2 shards.', 'You own 3 shards.'],
    ['C has been silent for 9 s.', 'C has been silent for 9 s, and 1 client waits.'],
  ])('changes from "%s" to "%s"', (before, after) => expect(announcementKey(after)).not.toBe(announcementKey(before)))
})
