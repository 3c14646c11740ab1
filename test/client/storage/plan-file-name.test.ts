import { expect, test } from 'vitest'
import { planFileName } from '#client/storage/save-file.ts'

test.each([
  ['Thursday group, round 1: Ähre', 'thursday-group-round-1-ähre.plan.json'],
  ['///', 'netsplit.plan.json'],
])('a plan titled "%s" is saved as %s', (title, name) => expect(planFileName(title)).toBe(name))
