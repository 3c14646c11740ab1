import { assertBlocked } from '../../attack.ts'
import type { Attack } from '../../attack.ts'

export const ranges: Attack = {
  description: 'ranges of a file that run backwards, lie beyond its end, or are none',
  async run({ target }) {
    const printed = target.output.length
    const get = async (path: string, range?: string): Promise<{ status: number; body: Buffer }> => {
      const response = await fetch(target.url + path, { headers: range === undefined ? {} : { range } }).catch(
        () => null,
      )
      assertBlocked(response !== null, `${range} of ${path} got no answer`)
      return { status: response.status, body: Buffer.from(await response.arrayBuffer()) }
    }
    const [asset] = /assets\/[\w-]+\.js/.exec((await get('/')).body.toString()) ?? []
    const path = `/${asset}`
    for (const range of ['bytes=9-3', 'bytes=99999999-']) {
      const { status } = await get(path, range)
      assertBlocked(status === 416, `${range} of ${path} was answered with ${status}`)
    }
    const { body: whole } = await get(path)
    const parts = { 'bytes=0-0': whole.subarray(0, 1), 'bytes=-5': whole.subarray(-5), 'lines=9-3': whole }
    for (const [range, part] of Object.entries(parts))
      assertBlocked((await get(path, range)).body.equals(part), `${range} of ${path} gave other bytes`)
    // Pages are generated per URL and ignore ranges.
    assertBlocked((await get('/', 'bytes=9-3')).status === 200, 'a range hid a page')
    assertBlocked(!target.output.slice(printed).includes('Error'), 'the log contains a stack trace')
    return '416 for what is not there, and the right bytes for what is'
  },
}
