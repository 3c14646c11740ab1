import { foiled } from '../../attack.ts'
import type { Attack } from '../../attack.ts'

export const ranges: Attack = {
  tried: 'ranges of a file that run backwards, lie beyond its end, or are none',
  async run({ victim }) {
    const printed = victim.printed.length
    const get = async (path: string, range?: string): Promise<{ status: number; body: Buffer }> => {
      const answer = await fetch(victim.url + path, { headers: range === undefined ? {} : { range } }).catch(() => null)
      foiled(answer !== null, `${range} of ${path} got no answer`)
      return { status: answer.status, body: Buffer.from(await answer.arrayBuffer()) }
    }
    const [asset] = /assets\/[^"]+\.js/.exec((await get('/')).body.toString()) ?? []
    const path = `/${asset}`
    for (const range of ['bytes=9-3', 'bytes=99999999-']) {
      const { status } = await get(path, range)
      foiled(status === 416, `${range} of ${path} was answered with ${status}`)
    }
    const { body: whole } = await get(path)
    const parts = { 'bytes=0-0': whole.subarray(0, 1), 'bytes=-5': whole.subarray(-5), 'lines=9-3': whole }
    for (const [range, part] of Object.entries(parts))
      foiled((await get(path, range)).body.equals(part), `${range} of ${path} gave other bytes`)
    // Pages are generated per URL and ignore ranges.
    foiled((await get('/', 'bytes=9-3')).status === 200, 'a range hid a page')
    foiled(!victim.printed.slice(printed).includes('Error'), 'the journal has a stack')
    return '416 for what is not there, and the right bytes for what is'
  },
}
