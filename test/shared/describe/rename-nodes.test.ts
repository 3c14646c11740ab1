import { describe, expect, test } from 'vitest'
import { renameNodes } from '#shared/describe/rename-nodes.ts'

describe('renameNodes', () => {
  test.each([
    ['A, B, C, D and E', 'C', 'C, A, B, D and E'],
    ['A, B, C, D and E', 'G', 'G, A, B, C and D'],
    ['Node A has not seen B2. A1 is A’s.', 'B', 'Node B has not seen A2. B1 is B’s.'],
    ['A', 'D', 'D'],
  ])('gives "%s" the letters of a student at %s', (text, ownNode, expected) => {
    expect(renameNodes(text, ownNode)).toBe(expected)
  })

  test.each([
    'A lease expires. A **token** counts.',
    '**Wait.** A client asks.',
    'Go. **A longer queue** is slow.',
    'CAP, R and W',
  ])('leaves the words of "%s" alone', text => {
    expect(renameNodes(text, 'C')).toBe(text)
  })
})
