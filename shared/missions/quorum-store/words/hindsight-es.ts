import type { DebriefWords } from './hindsight-en.ts'

export const debrief: DebriefWords = {
  bets: {
    noYes: ['No', 'Sí'],
    reach: needed => `Necesitas ${needed} copias. ¿Alcanzas tantas, con la tuya?`,
    newer: (key, version) => `Tu copia de ${key} tiene la versión ${version}. ¿Tiene algún nodo una mayor?`,
    disks: (key, version) => `¿Cuántos discos tienen la versión ${version} de ${key}, o una mayor?`,
    howMany: ['La mitad o menos', 'La mayoría', 'Todos'],
  },
  did: {
    quorum: (read, write, nodes) => `Pusiste R ${read} y W ${write}, para ${nodes} copias.`,
    read: (key, count) => `Respondiste a una lectura de ${key} con ${count}.`,
    readUnsafe: (key, holders, needed) =>
      `Respondiste un valor de ${key} que sabías solo en ${holders} de ${needed} discos necesarios.`,
    store: (key, count) => `Elegiste una versión de ${key} con ${count}.`,
    writeBack: (key, count) => `Reescribiste ${key} con ${count}.`,
    byClock: key => `Usaste tu reloj como versión de ${key}.`,
    stored: (key, count) => `Dijiste «${key} está guardado» con ${count}.`,
    failed: time => `Dijiste «falló» tras ${time}.`,
    copies: (count, needed) =>
      count < needed ? `${count} de ${needed} copias necesarias` : `${count} ${count === 1 ? 'copia' : 'copias'}`,
  },
  believed: {
    copy: (key, version) => `Tenías la versión ${version} de ${key}.`,
  },
  was: {
    overlap: 'Toda lectura se cruza con toda escritura.',
    noOverlap: 'Una lectura puede perderse una escritura.',
    newest: 'Ningún nodo tenía otra más nueva.',
    newer: (node, version) => `${node} tenía otra más nueva, la versión ${version}.`,
    ahead: (node, version) => `${node} tenía la versión ${version}.`,
    highest: version => `La versión mayor era la ${version}.`,
    disks: (count, nodes) => `Estaba en ${count} de ${nodes} discos, ella u otra más nueva.`,
    reach: (count, nodes) => `Alcanzabas ${count} de ${nodes} copias.`,
    holds: (key, version) => `Tenía la versión ${version} de ${key}.`,
  },
  botLog: {
    store: version => `La versión más nueva es la ${version}. Guardo la siguiente.`,
    byClock: version => `Mi reloj marca ${version}. Guardo esa versión.`,
    read: (holders, nodes) => `Sé que el valor más nuevo está en ${holders} de ${nodes} discos. Respondo con él.`,
    ack: isOnDisk => `Un valor nuevo está en mi ${isOnDisk ? 'disco' : 'memoria'}. Digo «guardado».`,
  },
}
