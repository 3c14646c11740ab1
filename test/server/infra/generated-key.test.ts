import { createHash } from 'node:crypto'
import { describe, expect, test } from 'vitest'
import { isGeneratedKey } from '#server/http/server-access.ts'

describe('isGeneratedKey', () => {
  test.for([
    [12, 'hex'],
    [24, 'hex'],
    [32, 'hex'],
    [32, 'base64'],
  ] as const)('accepts %i random bytes in %s', ([bytes, encoding]) => {
    const keys = Array.from({ length: 2_000 }, (_, seed) =>
      createHash('sha256').update(String(seed)).digest().toString(encoding, 0, bytes),
    )
    expect(keys.filter(key => !isGeneratedKey(key))).toEqual([])
  })

  test.for([
    ['a word', 'netsplit'],
    ['too few random digits', '5f0c9e71b3a84d26'],
    ['a long phrase', 'the quick brown fox jumps over the lazy dog in 2027'],
    ['a long phrase without spaces', 'CorrectHorseBatteryStaple-DistributedSystems-2027'],
    ['a phrase in the form of base64', 'DistributedSystemsAutumnTermLectureRoomKeys='],
    ['a phrase in capitals in the form of base64', 'DISTRIBUTEDSYSTEMSAUTUMNTERMLECTUREROOM2024='],
    ['a phrase in base64', Buffer.from('distributed systems, autumn 2027').toString('base64')],
    ['a phrase in hexadecimal', Buffer.from('open sesame 2027\n').toString('hex')],
    ['hexadecimal words', 'deadbeefcafebabefacedecade'],
    ['the digits of pi', '31415926535897932384626433'],
    ['one character', 'a'.repeat(48)],
    ['a repeated pattern', 'a7'.repeat(12)],
    ['a repeated half', '5f0c9e71b3a8'.repeat(2)],
    ['a repeated pattern in the form of base64', `${'aB3x'.repeat(10)}aB0=`],
    ['a sequence', '0123456789abcdeffedcba98'],
    ['words and a sequence', 'deadbeefcafebabe12345678'],
    ['doubled digits', '00112233445566778899aabbccddeeff'],
    ['the alphabet in the form of base64', 'abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQ='],
  ] as const)('refuses %s', ([, key]) => expect(isGeneratedKey(key)).toBe(false))
})
