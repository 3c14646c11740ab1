import { describe, expect, test } from 'vitest'
import {
  addToClassList,
  createPieceWriter,
  enrol,
  fetchClassWork,
  fetchPersonalLinks,
  removeStudents,
} from '#client/api/work.ts'
import { texts as gradeText } from '#text/grades'
import { texts as identityText } from '#text/identity'
import { texts as sheetText } from '#text/sheet'
import { texts as studentText } from '#text/students'
import { texts as termText } from '#text/term'
import { makeWorksheet } from '../../server/harness/sheet.ts'
import { ITEM, routeFetchTo, unwrap } from '../../server/coursework/work-fixtures.ts'
import { setUpSite } from '../harness/site.ts'
import { openClass } from '../instructor/steps.ts'

const CLASS_LIST = ['Wang\tYue\tyue@uni.example', 'Wang\tYu\tyu@uni.example', 'García\tAna\tana@uni.example'].join('\n')
/** Another export than the class list: it has other columns, and one more person. */
const GRADEBOOK = [
  'Student,ID,SIS Login ID,Section',
  '"Wang, Yue",101,yue@uni.example,A',
  '"Wang, Yu",102,yu@uni.example,A',
  '"García, Ana",103,ana@uni.example,A',
  '"Ek, Bo",104,bo@uni.example,A',
].join('\n')

describe('the class list', () => {
  const site = setUpSite()

  test('carries a grade from a personal link to the gradebook, and a typed name only once it is confirmed', async () => {
    const { list, columns, suggestions, merge } = studentText
    const { gradebook } = termText
    routeFetchTo(() => site.url)
    const { code, secret } = await openClass(site)
    const tab = await site.visit(`/instructor?students#${code}.${secret}`)
    async function download(name: string): Promise<string[]> {
      const file = await tab.download(name)
      return (await file.text()).trim().split('\r\n')
    }
    async function exportPoints(leftOut: number): Promise<string[]> {
      await tab.click('radio', gradeText.tabs.term)
      await tab.click('button', gradebook.title)
      await tab.user.upload(await tab.find('dialog input[type=file]'), new File([GRADEBOOK], 'list.csv'))
      await tab.click('button', gradebook.useColumns)
      const without = leftOut === 0 ? '' : gradebook.saveWithout({ count: leftOut })
      const lines = await download(gradebook.save({ platform: 'Canvas' }) + without)
      return lines.slice(2).map(line => line.replace(/^".*",(\d+),.*,/, '$1:'))
    }

    await tab.click('button', list.add)
    await tab.fill(list.paste, CLASS_LIST)
    await tab.select(columns.name, columns.column({ number: 2, example: 'Yue' }))
    await tab.select(columns.family, columns.column({ number: 1, example: 'Wang' }))
    await tab.click('button', list.confirm({ count: 3 }))
    const links = await download(studentText.links.download)
    const link = new URL(links.find(line => line.startsWith('Yu Wang,yu@uni.example,'))?.split(',')[2] ?? '')

    const student = await site.visit(link.pathname + link.search + link.hash)
    await student.waitForText(`${identityText.home.signedInAs} Yu Wang.`)
    await student.goto(`/sheet?class=${code}&sheet=explain`)
    await student.fill((await student.findAllByRole('textbox')).at(-1)!, 'The text of Yu Wang')
    for (const name of [sheetText.handIn.first, sheetText.handIn.anyway]) await student.click('button', name)
    await student.waitForText(new RegExp(sheetText.handIn.at({ time: '.+' })))
    for (const name of ['Ana García', 'Ana Garcia', 'Bo Ek']) {
      const { token } = await unwrap(enrol(code, name))
      await unwrap(createPieceWriter({ code, key: token }, ITEM, 0).submit(makeWorksheet(`The text of ${name}`)))
    }
    await tab.advance(10_000)
    await tab.waitForText(suggestions.title({ count: 2 }))
    await tab.waitForText(studentText.titleWithUnverified({ listed: 3, unverified: 3 }))
    expect(await tab.findControl('combobox', /Ana García/)).toHaveProperty('value', '')

    await tab.goto(`/grades?class=${code}#${secret}`)
    await tab.waitForText(gradeText.sheets.submitted({ count: 4 }))
    for (const [name, key] of Object.entries({ 'Yu Wang': '4', 'Ana García': '1', 'Ana Garcia': '3', 'Bo Ek': '2' })) {
      await tab.user.click(await tab.find('.marking-list button', name))
      await tab.waitForText(`The text of ${name}`)
      await tab.press(key)
    }
    await tab.waitForText(gradeText.sheets.allSaved)

    expect(await exportPoints(3)).toEqual(['102:100'])
    await tab.find('.term-gaps li', 'Wang, Yue; García, Ana')
    await tab.waitForText(new RegExp(gradebook.leftOut({ names: 'Ana García.*; Ana Garcia; Bo Ek' })))
    for (const name of [suggestions.confirmAll({ count: 1 }), merge.yes]) await tab.click('button', name)
    await tab.select(suggestions.personFor({ name: 'Ana Garcia' }), 'García, Ana (ana@uni.example)')
    for (const name of [`${suggestions.confirm}: Ana Garcia`, merge.yes]) await tab.click('button', name)
    await tab.waitForText(suggestions.title({ count: 1 }))

    // The confirmations are on the server.
    tab.profile.localStorage.clear()
    await tab.goto(`/grades?class=${code}#${secret}`)
    expect(await exportPoints(1)).toEqual(['101:', '102:100', '104:60'])

    // Ana has a grade once nobody else with work claims her name.
    const { students } = await unwrap(fetchClassWork({ code, key: secret }))
    const unverifiedIds = students.filter(({ listKey }) => listKey === undefined).map(({ id }) => id)
    await unwrap(removeStudents({ code, key: secret }, unverifiedIds))
    await tab.goto(`/grades?class=${code}#${secret}`)
    expect(await exportPoints(0)).toEqual(['101:', '102:100', '103:80', '104:60'])
  })

  test('adds only the new people of another export, and asks about a name without a shared id', async () => {
    const { list, suggestions } = studentText
    routeFetchTo(() => site.url)
    const { code, secret } = await openClass(site)
    const access = { code, key: secret }
    const people = [
      { key: 'yue@uni.example', name: 'Yue Wang' },
      { key: 'yu@old.example', name: 'Yu Wang' },
      { key: 'garcia@uni.example', name: 'Ana García' },
    ]
    await unwrap(addToClassList(access, people))
    const before = await unwrap(fetchPersonalLinks(access))
    const tab = await site.visit(`/instructor?students#${code}.${secret}`)
    await tab.click('button', list.addMore)
    await tab.fill(list.paste, GRADEBOOK)
    await tab.waitForText(list.doubts({ count: 2 }))
    await tab.select(suggestions.personFor({ name: 'Wang, Yu (yu@uni.example)' }), 'Yu Wang (yu@old.example)')
    await tab.select(suggestions.personFor({ name: 'García, Ana (ana@uni.example)' }), list.newStudent)
    await tab.click('button', list.confirm({ count: 2 }))
    await tab.waitForText(studentText.title({ count: 5 }))
    expect((await unwrap(fetchPersonalLinks(access))).links.slice(0, 3)).toEqual(before.links)

    await tab.click('button', list.addMore)
    await tab.fill(list.paste, GRADEBOOK)
    await tab.waitForText(list.known({ count: 4 }))
  })
})
