import { describe, expect, test } from 'vitest'
import { sidesOfStroke } from '#client/phaser/stroke.ts'

const positions = {
  A: { x: 100, y: 100, r: 20 },
  B: { x: 300, y: 100, r: 20 },
  C: { x: 300, y: 300, r: 20 },
  D: { x: 100, y: 300, r: 20 },
}

/** Returns the sides of a stroke that is written as `x,y x,y`, such as `AD|BC`. */
function sidesOf(path: string): string | null {
  const stroke = path.split(' ').map(point => {
    const [x = 0, y = 0] = point.split(',').map(Number)
    return { x, y }
  })
  const sides = sidesOfStroke(positions, stroke)?.map(ids => ids.join(''))
  return sides?.toSorted().join('|') ?? null
}

describe('sidesOfStroke', () => {
  test.each([
    ['a straight line', '200,150 200,250', 'AD|BC'],
    ['an arc around one node', '50,40 50,150 150,150 150,40', 'A|BCD'],
    ['a loop whose ends point between other nodes', '150,90 140,50 50,50 50,150 140,150 150,110', 'A|BCD'],
    ['a line that bends around one node', '250,-100 250,20 350,100 250,200 250,500', 'ABD|C'],
  ])('splits the nodes by %s', (_, path, sides) => {
    expect(sidesOf(path)).toBe(sides)
  })

  test.each([
    ['a line beside all nodes', '400,0 400,400'],
    ['a loop around all nodes', '0,0 400,0 400,400 0,400 0,10'],
    ['a click that slipped', '200,200 200,210'],
  ])('ignores %s', (_, path) => {
    expect(sidesOf(path)).toBeNull()
  })
})
