# Dutch: who receives a sum, and how often. Keys: extractors/languages/word-lists/payee-words.ts.
links:
  - words: [met]
    after: ['*overeenkomst*', '*contract*']
  - words: [van, bij]
    after: [offerte*, '*aankoop*', kopen, aanschaf*, bestel*, factuur]
  - words: [aan]
    after: [gun*, gegund, '*opdracht*', '*subsidie*', '*toelage*', '*dotatie*', '*bijdrage*', betal*, betaal*, toeken*,
      toegekend, kent, doner*, donatie*, schenk*, verle*, '*lening*']
notLinks: [(overgemaakt|bezorgd|voorgelegd|werken|deelname|gelegen) aan, (verband|overleg|overeenstemming) met,
  (bedrag|laste|voorstel|college|budget) van]
leads: [firma, '(leverancier|begunstigde|aannemer) :']
follows: [(ontvangt|krijgt) een (*subsidie|*toelage|*bijdrage)]
payers: [(verkoop|verkopen|verkocht) … aan]
fillers: [de, het, firma, aannemer, bedrijf]
articles: [de, het, firma]
connectors: [en, van, de, der, den]
forms: []
notPayees: ['*straat', '*weg', '*laan', '*plein', '*park', '*project', '*fonds', '*begroting', '*budget', '*rekening',
  '*reserve', '*plan', '*commissie', artikel, bijlage, totaal, btw, burgemeester, voorzitter, penningmeester, college]
ownNames: [gemeente, stad, gemeenteraad, raad, bestuur, vereniging, de, het]
grants: ['*subsidie*', '*toelage*', '*dotatie*', donatie*, bijdrage*]
columns: [begunstigde, ontvanger, leverancier, aanvrager, vereniging, naam]
purposes: [omschrijving, doel, project]
monthly: [(per|/) maand, maandelijks*]
yearly: [(per|/) jaar, jaarlijks*, op jaarbasis]
