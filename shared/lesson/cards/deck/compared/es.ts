import type { ConceptCardTable } from '../../table.ts'
import type { english } from './en.ts'

const missions = {
  store: 'Quórum',
  paxos: 'Paxos',
  log: 'Registro replicado',
  election: 'Elección',
  lease: 'Concesión',
}

const table: ConceptCardTable = {
  columns: Object.values(missions),
  groups: [
    {
      name: 'Ofrece',
      rows: [
        {
          cells: [
            'Linealizable si R+W>N y leer reescribe. Sin compare-and-set',
            'Un valor, elegido para siempre: consenso',
            'Un solo orden de comandos: basta para compare-and-set',
            'A lo sumo un líder por mandato. Atiende con concesión',
            'Una sola concesión válida. Su token frena al titular viejo',
          ],
        },
      ],
    },
    {
      name: 'Para ser seguro',
      rows: [
        {
          name: 'relojes',
          cells: [
            [3, 'Nada: un reloj que va mal solo cuesta tiempo'],
            [2, 'Una concesión: deriva acotada y sin saltos.\nMandatos y tokens de fencing: nada'],
          ],
        },
        {
          name: 'enlaces',
          cells: [[5, 'Pueden perder, retrasar, duplicar y desordenar mensajes, pero no cambiarlos ni inventarlos']],
        },
        { name: 'nodos', cells: [[5, 'Pueden detenerse, caer y volver, pero no mentir ni perder su disco']] },
        {
          name: 'en disco',
          cells: [
            'Valor, versión',
            'Promesa, aceptado',
            'Mandato, voto, registro',
            'Mandato, voto',
            'Titular, mayor token',
          ],
        },
      ],
    },
    {
      name: 'Para avanzar',
      rows: [
        {
          cells: [
            'Quórums de lectura y escritura que respondan, aun tarde',
            [
              3,
              'Una mayoría que responda a tiempo, y un proponente o líder al que nadie interrumpa. Sin cota para los retrasos, ningún consenso determinista garantiza acabar si un nodo puede caer (FLP)',
            ],
            'Cerrojo y archivo que respondan, y trabajo que quepa en el plazo',
          ],
        },
      ],
    },
    {
      name: 'Úsalo para',
      rows: [
        {
          cells: [
            'Valores que se leen o se sobrescriben',
            'Una decisión que no debe cambiar',
            'Cambios que parten del estado anterior',
            'Un coordinador que se pueda relevar',
            'Un solo trabajador en un recurso externo',
          ],
        },
      ],
    },
  ],
}

export const spanish: typeof english = {
  compared: {
    idea: ['Un quórum es seguro sin relojes.', 'Una concesión, no.'],
    speakerNotes:
      'Seguridad: nada sale mal. Vivacidad: todo acaba. Los tres primeros son seguros porque los quórums se solapan (el almacén: R + W > N, y quien lee reescribe). Una concesión se fía del reloj para no preguntar cada vez.',
    question: 'Cada mensaje tarda ahora un minuto. ¿Cuáles dejan de ser seguros?',
    answer:
      'Ninguno. Van lentos o se paran: los tiempos de espera interrumpen a proponentes y líderes, y una concesión caduca antes de llegar.',
    vote: { options: ['Ninguno', 'La elección y la concesión', 'Paxos y el registro', 'Los cinco'], correctOption: 0 },
    commonResponses: [
      {
        response: 'Con buenos relojes basta una concesión.',
        reply:
          'El titular puede detenerse tras mirar el reloj. Solo el servidor de archivos rechaza esa escritura, por su token.',
      },
      {
        response: 'Leer y luego escribir ya es compare-and-set.',
        reply: 'Dos pueden leer lo mismo y escribir ambos. Que gane solo uno es consenso.',
      },
      {
        response: 'Raft no necesita concesión. ¿Por qué nuestra elección sí?',
        reply: 'Su líder responde solo. En nuestro registro hasta leer es una entrada, y espera a una mayoría.',
      },
    ],
    sources: {
      'attiya-1995': 'ABD',
      'lamport-2001': '',
      'ongaro-2014': 'Raft',
      'fischer-1985': 'FLP',
      'burrows-2006': '',
    },
    summary:
      'Cinco misiones encabezan las columnas de una tabla. Con promesas, las dos fases del quórum se vuelven Paxos. Muchas decisiones en orden son un registro. La elección da su líder al registro, y una concesión deja que un líder responda solo. Un registro puede guardar el cerrojo que da las concesiones; el nuestro es un solo nodo.',
    labels: {
      ...missions,
      storeIs: 'ABD, no Dynamo',
      paxosIs: 'de un solo decreto',
      logIs: 'el de Raft',
      electionIs: 'Raft, con concesión',
      leaseIs: 'como en Chubby',
      promises: 'añade promesas',
      many: 'muchos, en orden',
      leader: 'le da el líder',
      alone: 'deja responder solo',
      keeps: 'puede guardar el cerrojo (el nuestro es un nodo)',
    },
    table,
  },
}
