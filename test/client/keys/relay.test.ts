import { describe, expect, test } from 'vitest'
import { acceptRelayedPresses, relayPress } from '#client/keys/relay.ts'
import { closeLater } from '../../helpers/cleanup.ts'

describe('relayPress', () => {
  test('runs each press once, although the class is open in two instructor tabs', async () => {
    const pressedKeys: string[] = []
    const handlerOf = () => (key: string) => void pressedKeys.push(key)
    closeLater(acceptRelayedPresses('K7M4QX', handlerOf))
    closeLater(acceptRelayedPresses('K7M4QX', handlerOf))
    await relayPress('K7M4QX', 'next', 'PageDown')
    await relayPress('K7M4QX', 'back', 'PageUp')
    await expect.poll(() => pressedKeys).toContain('PageUp')
    expect(pressedKeys).toEqual(['PageDown', 'PageUp'])
  })
})
