# The format is described in ../item-facts.ts.
- topic: A recorded vote
  present: Anna Holm, Peter Lund, Ida Berg, Bo Falk, Clara Dahl
  cases:
    - en: "That we sell the ferry. Carried.\nRecorded Vote: FOR Holm, Lund, Berg. AGAINST Falk, Dahl."
      ballots: Berg yes | Dahl no | Falk no | Holm yes | Lund yes
      counts: 3 yes, 2 no
      results: pass
      outcomes: adopted
    - en: "That we sell the ferry. Carried.\nRecorded Vote: FOR Holm, Lund, Berg, Falk and Dahl"
      ballots: Berg yes | Dahl yes | Falk yes | Holm yes | Lund yes
      results: pass
    - en: "Holm moved to sell the ferry, seconded by Lund.\nRecorded vote: For Councillors Holm and Lund Against Councillors Berg, Falk and Dahl\nMotion defeated."
      ballots: Berg no | Dahl no | Falk no | Holm yes | Lund yes
      results: fail
      outcomes: rejected
    - en: "Moved by Cr Holm, seconded by Cr Lund, that the ferry be sold.\nCARRIED 3/2\nFor: Crs Holm, Lund and Berg\nAgainst: Crs Falk and Dahl"
      ballots: Berg yes | Dahl no | Falk no | Holm yes | Lund yes
      results: pass
    - en: "Resolved that the ferry be sold.\nA recorded vote was requested. Those in favour were Cllrs Holm, Lund and Berg. Those against were Cllrs Falk and Dahl."
      ballots: Berg yes | Dahl no | Falk no | Holm yes | Lund yes
      outcomes: adopted
- topic: Ayes and noes in columns
  present: Anna Holm, Peter Lund, Ida Berg, Bo Falk, Clara Dahl
  cases:
    - en: "Holm moved to sell the ferry, seconded by Lund.\nAYES              NOES \rHolm              Falk \rLund              Dahl \rBerg\nMotion carried."
      ballots: Berg yes | Dahl no | Falk no | Holm yes | Lund yes
      counts: 3 yes, 2 no
      results: pass
    - en: "Holm moved to sell the ferry, seconded by Lund.\nFor (2)                   Against (3) \rCouncillor Holm           Councillor Falk \rCouncillor Lund           Councillor Dahl \r~                         Councillor Berg\nThe motion was lost."
      ballots: Berg no | Dahl no | Falk no | Holm yes | Lund yes
      counts: 2 yes, 3 no
      outcomes: rejected
    - en: "Holm moved to sell the ferry, seconded by Lund. Motion carried.\nYeas:             Nays:            Abstain: \rAnna Holm         Bo Falk          None \rPeter Lund \rIda Berg \rClara Dahl"
      ballots: Anna Holm yes | Bo Falk no | Clara Dahl yes | Ida Berg yes | Peter Lund yes
      results: pass
    - en: "Holm moved to sell the ferry, seconded by Lund.\nAyes: Holm, Lund,            Nays: Falk \rBerg, Dahl\nMotion carried."
      ballots: Berg yes | Dahl yes | Falk no | Holm yes | Lund yes
    - en: "Holm moved to sell the ferry, seconded by Lund.\nYES               NO \rHolm \rLund \rBerg\nMotion carried."
      ballots: Berg yes | Holm yes | Lund yes
    - de: "Der Antrag, die Fähre zu verkaufen, wird angenommen.\nJa                Nein \rAnna Holm         Bo Falk \rPeter Lund        Clara Dahl \rIda Berg"
      ballots: Anna Holm yes | Bo Falk no | Clara Dahl no | Ida Berg yes | Peter Lund yes
- topic: Opponents in a sentence
  present: Anna Holm, Peter Lund, Ida Berg, Bo Falk, Clara Dahl
  cases:
    - en: Holm moved to sell the ferry, seconded by Lund. The motion carried with Councillors Falk and Dahl opposed.
      ballots: Dahl no | Falk no
      results: pass
    - en: Holm moved to sell the ferry, seconded by Lund. Councillor Falk was opposed because the price was low. The motion was lost (2 for, 3 against).
      ballots: "-"
      counts: 2 yes, 3 no
    - en: Holm moved to sell the ferry, seconded by Lund. Motion carried 3-2. Aldermen Falk and Dahl voted in the negative.
      ballots: Dahl no | Falk no
      counts: 3 yes, 2 no
    - en: "Holm moved to sell the ferry, seconded by Lund.\nCARRIED\nCouncillor Falk was recorded as being opposed."
      ballots: Falk no
      outcomes: adopted
    - en: Holm moved to sell the ferry, seconded by Lund. Motion passed 4-1, with the dissenting vote cast by Mr. Falk.
      ballots: Falk no
    - en: Holm moved to sell the ferry, seconded by Lund. Motion carried 4-1 (Falk against).
      ballots: Falk no
    - en: Holm moved to sell the ferry, seconded by Lund. The motion failed 2-3, with Berg, Falk and Dahl voting in opposition.
      ballots: Berg no | Dahl no | Falk no
      outcomes: rejected
    - en: "Holm moved to sell the ferry, seconded by Lund.\nCARRIED\nOpposed: Councillor Falk"
      ballots: Falk no
      results: pass
    - en: Holm moved to sell the ferry, seconded by Lund. All voted aye except Falk, who voted nay. Motion carried.
      ballots: Falk no
    - pt: "Projeto de venda do barco. Em votação: aprovado com votos contrários dos Vers. Bo Falk e Clara Dahl."
      ballots: Bo Falk no | Clara Dahl no
      results: pass
    - pt: "Projeto de venda do barco. Em votação: rejeitado com voto favorável do Ver. Bo Falk."
      ballots: Bo Falk yes
      results: fail
    - fr: "Le conseil municipal, à la majorité, décide de vendre le bac.\nVote : 2 CONTRE (M. FALK et Mme DAHL)"
      ballots: DAHL no | FALK no
      results: pass
      outcomes: adopted
    - fr: "Le conseil municipal approuve la vente du bac.\nContre : M. Falk qui estime le prix trop bas."
      ballots: Falk no
      outcomes: adopted
    - es: Se aprueba la venta del barco por mayoría, con el voto negativo de los ediles Bo Falk y Clara Dahl.
      ballots: Bo Falk no | Clara Dahl no
    - de: Der Verkauf der Fähre wird mehrheitlich gegen die Stimmen der Gemeinderäte Falk und Dahl beschlossen.
      ballots: Dahl no | Falk no
      results: pass
    - nl: Het voorstel wordt met meerderheid van stemmen aangenomen, met de tegenstem van dhr. Falk.
      ballots: Falk no
    - da: Forslaget blev vedtaget med 3 stemmer mod 2. Bo Falk og Clara Dahl stemte imod.
      ballots: Bo Falk no | Clara Dahl no
    - no: Forslaget ble vedtatt mot 2 stemmer avgitt av Bo Falk og Clara Dahl.
      ballots: Bo Falk no | Clara Dahl no
    - sv: Förslaget antogs med 3 röster mot 2. Bo Falk och Clara Dahl röstade nej.
      ballots: Bo Falk no | Clara Dahl no
    - fi: Ehdotus hyväksyttiin äänin 3-2. Ehdotusta vastaan äänestivät Bo Falk ja Clara Dahl.
      ballots: Bo Falk no | Clara Dahl no
    - fr: "Le conseil municipal décide de vendre le bac.\nContre : 1 (M. FALK). Il trouve le prix trop bas.\nAbstention : 1 (Mme DAHL)\nPour : 3"
      ballots: DAHL abstain | FALK no
      counts: 3 yes, 1 no, 1 abstain
    - pt: "Em votação a emenda nº 1: aprovada por unanimidade. Em votação a emenda nº 2: rejeitada com votos contrários dos Vers. Ida Berg, Bo Falk e Clara Dahl."
      ballots: Bo Falk no | Clara Dahl no | Ida Berg no
      results: pass | fail
      dissent: "-"
- topic: No voter
  present: Anna Holm, Peter Lund, Ida Berg, Bo Falk, Clara Dahl
  cases:
    - en: "Holm moved to sell the ferry, seconded by Lund.\nAyes: Holm, Lund, Berg\nNays:\nResolution declared adopted."
      ballots: Berg yes | Holm yes | Lund yes
    - en: "Holm moved to sell the ferry, seconded by Lund.\nAyes: Holm, Lund, Berg\nNays:\nResolution\nMotion carried."
      ballots: Berg yes | Holm yes | Lund yes
    - en: "Holm moved to sell the ferry, seconded by Lund. Roll call: Holm yes, Lund yes, Berg yes. Resolution No. 14 was adopted."
      ballots: Berg yes | Holm yes | Lund yes
    - en: "Holm moved to sell the ferry, seconded by Lund.\nHolm - Yes \rLund - Yes \rBerg - Yes \rResolution No. 2021-14"
      ballots: Berg yes | Holm yes | Lund yes
    - en: "Holm moved to sell the ferry, seconded by Lund. Ayes: Holm, Lund, Berg. Nays: Falk, Resolution Adopted."
      ballots: Berg yes | Falk no | Holm yes | Lund yes
    - en: Holm moved to dismiss the complaint against Councillor Falk, seconded by Lund. Motion carried.
      ballots: "-"
    - en: "Speaking against: Councillor Falk\nHolm moved to sell the ferry, seconded by Lund. Motion carried."
      ballots: "-"
    - fr: "Le conseil approuve la vente du bac.\nPour : 5\nContre : 0\nM. Falk remercie le maire."
      ballots: "-"
- topic: One motion is one decision
  cases:
    - en: "Motion: to approve the purchase of a mower from Brook Farm Supply for $9,400.\nMoved by Holm, seconded by Lund.\nAction: Approved the purchase of a mower from Brook Farm Supply for $9,400.\nVote: 4-0"
      outcomes: adopted
      expenditure: "9400"
      decidingCounts: 4 yes, 0 no
    - en: "Motion: Councilmember Holm moved, seconded by Councilmember Lund, to award the paving contract to Stone Ltd in the amount of $52,000.\nAction: Awarded the paving contract to Stone Ltd in the amount of $52,000.\nVote: Motion carried 4-0."
      outcomes: adopted
      expenditure: "52000"
    - en: "Motion: To authorize a payment of $700 to the Rowing Club.\nVote: Motion passed 4-0.\nAction: Authorized a payment of $700 to the Rowing Club."
      outcomes: adopted
      expenditure: "700"
    - en: "Motion: to approve the harbour plan. Moved by Holm, seconded by Lund. Action: Approved the harbour plan. Vote: 4-0."
      outcomes: adopted
    - en: "Motion: to approve a grant of $700 to the Rowing Club. Moved by Holm, seconded by Lund. Action: Approved a grant of $700 to the Rowing Club. Vote: 4-0."
      outcomes: adopted
      expenditure: "700"
    - en: "It was proposed by Cllr Holm and seconded by Cllr Lund that a grant of £300 be made to the Choir.\nRESOLVED that a grant of £300 be made to the Choir."
      outcomes: adopted
      expenditure: "300"
    - en: "Holm moved to grant £100 to the Scouts. Motion carried.\nLund moved to grant £100 to the Guides. Motion carried."
      outcomes: adopted | adopted
      expenditure: 100 | 100
    - en: "That we pass By-law 12, being a by-law to regulate the harbour.\nRead a first, second and third time and passed this 9th day of March, 2021. Carried."
      outcomes: adopted
    - en: "Decision: That the contract for a plough be awarded to Stone Brothers. For a total amount of $9,000."
      counted: "9000"
- topic: A motion without a seconder
  cases:
    - en: Holm moved to buy a mower for $900. The motion died for lack of a second.
      outcomes: rejected
    - en: "Motion: to approve the purchase of a mower for $900.\nMoved by Holm.\nMotion dies for lack of second."
      outcomes: rejected
    - en: "Motion: to approve the purchase of a mower for $900.\nAction: Motion died due to lack of a second."
      outcomes: rejected
    - en: "MOTION by Holm to approve the purchase of a mower for $900. Lund asked about the warranty. Berg said that the old mower still runs. No second was offered."
      outcomes: rejected
    - en: "Motion to approve the purchase of a mower for $900 made by Holm died for lack of a second.\nLund moved to repair the old mower for $200, seconded by Berg. Motion carried."
      outcomes: rejected | adopted
    - en: "Holm moved to approve the purchase of a mower for $900. Motion died for lack of a second. Lund moved to repair the old mower for $200, seconded by Berg. Motion carried."
      outcomes: rejected | adopted
    - en: Holm moved to buy a mower, seconded by Lund. Berg moved an amendment to lease it, which died for lack of a second. The main motion carried.
      outcomes: adopted
- topic: Fines and refusals are no spending
  cases:
    - en: Holm moved that the licensee pay a fine of $500 to the City, seconded by Lund. Motion carried.
      amounts: fee 500
    - en: Holm moved to impose a civil penalty on the Anchor Inn, to be paid within 30 days, in the amount of $750. Motion carried.
      amounts: fee 750
      miss: { amounts: other 750 }
    - en: Holm moved to approve the settlement with the Anchor Inn, including payment of a $1,000 fine. Motion carried.
      expenditure: "-"
    - en: Holm moved to deny the grant of $500 to the Choir, seconded by Lund. Motion carried.
      counted: "-"
    - en: Resolved that no grant be made towards the £500 cost of the concert.
      counted: "-"
    - en: Resolved not to award the grant of £500 to the Choir.
      counted: "-"
    - en: Resolved to grant £200 to the Scouts, and to decline a grant of £500 to the Choir.
      counted: "200"
    - en: Resolved to grant £200 to the Scouts and to decline a grant of £200 to the Choir.
      counted: "200"
    - en: Resolved to approve the tender report, decline the other bids and award the contract to Stone Ltd for £9,000.
      counted: "9000"
    - en: Holm moved to reject the low bid of $30,000 and award the contract to Plum Roads Inc. for $45,000, seconded by Lund. Motion carried.
      counted: "45000"
    - en: Holm moved to reject the low bid and award the contract to Plum Roads Inc. for $45,000, seconded by Lund. Motion failed 2-3.
      counted: "-"
    - en: Resolved to decline a grant of £500 to the Choir, and to grant £200 to the Scouts.
      counted: "200"
    - en: Resolved to grant £200 to the Scouts, and to decline all other applications.
      counted: "200"
    - en: Resolved that the Choir, which applied for a grant of £900, be awarded £400.
      counted: "400"
    - en: Resolved not to make a donation.
      title: Grant of £500 to the Choir
      counted: "-"
    - da: Det blev besluttet at bevilge 2.000 kr. til spejderne og at afslå et tilskud på 5.000 kr. til koret.
      counted: "2000"
    - de: Der Gemeinderat beschließt, dem Chor keinen Zuschuss von 500 € zu gewähren.
      counted: "-"
    - fr: Le conseil décide de ne pas accorder la subvention de 500 € à la chorale.
      counted: "-"
    - es: Se acuerda imponer al contratista una multa de 600 euros, que deberá pagar en un mes.
      counted: "-"
- topic: A row of a table has one grant
  cases:
    - en: "Decision: Grant to the Scouts        £300           £500         £400"
      counted: "400"
- topic: A schedule of payments counts once
  cases:
    - en: "Mowing £40.00\nPrinting £9.50\nWater £20.00 £69.50\nResolved that the above payments be approved."
      counted: 40 | 9.5 | 20
    - en: "Mowing £40.00\nPrinting £9.50\nWater £20.00\n£75.00\nResolved that the above payments be approved."
      counted: 40 | 9.5 | 20
    - en: "Mowing £40.00 £48.00\nPrinting £10.00 £12.00\nRoof £900.00 £1,080.00\nResolved that the above payments be approved."
      counted: 48 | 12 | 1080
    - en: "Mowing £40.00\nPrinting £9.50\nResolved that the above payments be approved.\nCllr Holm left the room.\nHolm Builders £300.00\nResolved that the above payment be approved."
      counted: 40 | 9.5 | 300
